package org.quorate.model.text;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lines up text in columns. A cell that is too long is never cut, and pushes the rest of its row aside.
 *
 * @param gap what stands between two cells
 * @param widths of the first columns. Further cells are not padded
 */
public record Table(String gap, List<Integer> widths) {

    public static Table of(String gap, Integer... widths) {
        return new Table(gap, List.of(widths));
    }

    /** The width of a column that holds all of these. */
    public static int widest(Stream<String> cells) {
        return cells.mapToInt(String::length).max().orElse(0);
    }

    public String row(String... cells) {
        return IntStream.range(0, cells.length).mapToObj(column -> cell(column, cells[column]))
                .collect(Collectors.joining(gap));
    }

    /** One padded cell, for a row whose cells get colours, which have no width. */
    public String cell(int column, String text) {
        return column < widths.size()
                ? text + " ".repeat(Math.max(0, widths.get(column) - text.length()))
                : text;
    }
}
