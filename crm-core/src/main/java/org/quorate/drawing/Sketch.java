package org.quorate.drawing;

import java.util.List;
import org.quorate.drawing.PlanGraph.Box;

/** A graph with the places of its boxes and the courses of its edges, in pixels at a font size of 12. */
public record Sketch(Point size, List<Placed> boxes, List<List<Point>> lines) {

    static final double LINE = 16;
    private static final double PADDING = 8;
    /** The approximate width of a character. */
    private static final double CHARACTER = 7.2;

    /** A position or a size. */
    public record Point(double x, double y) {}

    /** A box with its upper left corner. */
    public record Placed(Box box, Point corner, Point size) {}

    public static Sketch of(PlanGraph graph) {
        var layers = new Layers(graph, Sketch::size);
        return new Sketch(layers.size(),
                graph.boxes().stream().map(box -> new Placed(box, layers.corner(box), size(box))).toList(),
                layers.lines());
    }

    private static Point size(Box box) {
        var lines = box.label().lines().toList();
        return new Point(2 * PADDING + CHARACTER * lines.stream().mapToInt(String::length).max().orElse(1),
                PADDING + LINE * lines.size());
    }
}
