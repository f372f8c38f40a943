package org.quorate.crmsh.drawing;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.crmsh.drawing.PlanGraph.Box;
import org.quorate.crmsh.drawing.PlanGraph.Kind;

/** Renders a graph as SVG.  */
public final class SvgDrawing {

    private static final double LINE = 16;
    private static final double PADDING = 8;
    /** The approximate width of a character at the font size used. */
    private static final double CHARACTER = 7.2;
    private static final double MARGIN = 12;

    private SvgDrawing() {}

    public static String draw(PlanGraph graph) {
        var layers = new Layers(graph, SvgDrawing::size);
        var text = new StringBuilder();
        text.append(String.format(Locale.ROOT,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%.0f\" height=\"%.0f\""
                        + " font-family=\"sans-serif\" font-size=\"12\">%n",
                layers.size().x() + 2 * MARGIN,
                layers.size().y() + 2 * MARGIN));
        text.append("<defs><marker id=\"tip\" viewBox=\"0 0 8 8\" refX=\"8\" refY=\"4\" markerWidth=\"8\""
                + " markerHeight=\"8\" orient=\"auto\"><path d=\"M0 0 8 4 0 8z\"/></marker></defs>\n");
        text.append(String.format(Locale.ROOT, "<g transform=\"translate(%.0f %.0f)\">%n", MARGIN, MARGIN));
        layers.lines().forEach(points -> line(points, text));
        graph.boxes().forEach(box -> box(box, layers.corner(box), text));
        return text.append("</g>\n</svg>\n").toString();
    }

    private static Layers.Point size(Box box) {
        var lines = lines(box);
        return new Layers.Point(
                2 * PADDING + CHARACTER * lines.stream().mapToInt(String::length).max().orElse(1),
                PADDING + LINE * lines.size());
    }

    private static List<String> lines(Box box) {
        return box.label().lines().toList();
    }

    private static void box(Box box, Layers.Point corner, StringBuilder out) {
        var isPoint = box.kind() == Kind.POINT;
        out.append(String.format(Locale.ROOT,
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" rx=\"4\""
                        + " fill=\"%s\" stroke=\"%s\"%s/>%n",
                corner.x(), corner.y(), size(box).x(), size(box).y(),
                isPoint ? "#fff" : "#eef4fb", isPoint ? "#999" : "#345",
                isPoint ? " stroke-dasharray=\"4 3\"" : ""));
        var y = corner.y() + LINE;
        for (var line : lines(box)) {
            out.append(String.format(Locale.ROOT,
                    "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"middle\"%s>%s</text>%n",
                    corner.x() + size(box).x() / 2, y, isPoint ? " fill=\"#777\"" : "", escaped(line)));
            y += LINE;
        }
    }

    private static void line(List<Layers.Point> points, StringBuilder out) {
        out.append(points.stream().map(point -> String.format(Locale.ROOT, "%.1f,%.1f", point.x(), point.y()))
                .collect(Collectors.joining(" ",
                        "<polyline fill=\"none\" stroke=\"#567\" marker-end=\"url(#tip)\" "
                                + "points=\"",
                        "\"/>\n")));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
