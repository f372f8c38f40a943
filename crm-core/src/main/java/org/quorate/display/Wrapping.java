package org.quorate.display;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.model.text.Table;

/** Wraps text to the width of the screen. */
public final class Wrapping {

    private static final int NARROWEST = 20;

    private Wrapping() {}

    /** Matches a single word, or a quoted command that the user may want to copy. */
    private static final Pattern PIECE = Pattern.compile("(?<!\\S)'[^']+'\\S*|\\S+");

    /**
     * Breaks lines at spaces, but not inside a quoted command that fits on one line. Continuation lines are
     * indented by the length of the prefix.
     */
    public static List<String> wrap(String prefix, String text, int width) {
        int room = Math.max(NARROWEST, width - prefix.length());
        var lines = new ArrayList<String>();
        var line = new StringBuilder();
        for (var word : pieces(text, room)) {
            if (!line.isEmpty() && line.length() + 1 + word.length() > room) {
                lines.add((lines.isEmpty() ? prefix : " ".repeat(prefix.length())) + line);
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add((lines.isEmpty() ? prefix : " ".repeat(prefix.length())) + line);
        return lines;
    }

    /** Lays out words in as many columns as fit, top to bottom. */
    public static List<String> columns(Collection<String> words, int width) {
        var all = List.copyOf(words);
        int widest = Table.widest(all.stream()) + 2;
        var table = Table.of("", widest);
        int across = Math.max(1, width / widest);
        int down = (all.size() + across - 1) / across;
        var lines = new ArrayList<String>();
        for (int row = 0; row < down; row++) {
            var line = new StringBuilder();
            for (int at = row; at < all.size(); at += down) {
                line.append(table.cell(0, all.get(at)));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    private static List<String> pieces(String text, int room) {
        return PIECE.matcher(text).results().map(MatchResult::group)
                .flatMap(piece -> piece.length() <= room
                        ? Stream.of(piece)
                        : Arrays.stream(piece.split("\\s+", -1)))
                .toList();
    }
}
