package org.quorate.display;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.display.Paint.Tone;

/** Collects the lines of one status page, and fits text and symbols to the screen. */
public final class StatusPage {

    private static final int WIDEST = 80;
    private static final int MINUTE = 60;
    private static final int HOUR = 3600;
    private static final int DAY = 86_400;
    private static final Map<Character, String> MARKS = Map.of('o', "\u25cf", '-', "\u25cb", '!', "\u26a0",
            'x', "\u2717", '>', "\u2192");

    private final Paint paint;
    private final boolean isUnicode;
    private final int width;
    private final List<String> lines = new ArrayList<>();
    private Instant now = Instant.EPOCH;

    StatusPage(Viewport viewport) {
        this.paint = viewport.paint();
        this.isUnicode = viewport.isUnicode();
        this.width = Math.min(WIDEST, viewport.width());
    }

    /** Sets the time from which {@link #ago} counts. */
    void asOf(Instant time) {
        now = time;
    }

    int width() {
        return width;
    }

    void add(String line) {
        lines.add(line);
    }

    String text() {
        return String.join("\n", lines);
    }

    String mark(char kind) {
        return isUnicode
                ? MARKS.getOrDefault(kind, String.valueOf(kind))
                : kind == 'o' ? "*" : String.valueOf(kind);
    }

    String dot() {
        return isUnicode ? " \u00b7 " : ", ";
    }

    String cut(String text, int room) {
        return text.length() <= room
                ? text
                : text.substring(0, Math.max(0, room - 1)) + (isUnicode ? "\u2026" : "+");
    }

    void wrapped(String prefix, String text, Tone tone) {
        Wrapping.wrap(prefix, text, width).forEach(line -> lines.add(paint.as(tone, line)));
    }

    /**
     * Formats an age in its largest unit. A clock time would need time zone rules, which take longer to load
     * than the rest of the command.
     */
    String ago(Instant at) {
        long seconds = Math.max(0, now.getEpochSecond() - at.getEpochSecond());
        if (seconds < 2 * MINUTE) {
            return seconds + " s";
        }
        if (seconds < 2 * HOUR) {
            return seconds / MINUTE + " min";
        }
        return seconds < 2 * DAY ? seconds / HOUR + " h" : seconds / DAY + " days";
    }
}
