package org.quorate.display;

import java.time.Duration;
import java.util.Locale;

/** A length of time as people say it. */
public final class Seconds {

    private Seconds() {}

    /** Such as {@code 0.08 s}, {@code 3.8 s} or {@code 147 s}. */
    public static String text(Duration time) {
        double seconds = time.toMillis() / 1000.0;
        return String.format(Locale.ROOT, seconds < 1
                ? "%.2f s"
                : seconds < 20
                        ? "%.1f s"
                        : "%.0f s",
                seconds);
    }
}
