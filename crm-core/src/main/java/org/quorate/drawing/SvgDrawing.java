package org.quorate.drawing;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.drawing.PlanGraph.Kind;

/** Renders a graph as SVG.  */
public final class SvgDrawing {

    private static final double MARGIN = 12;

    private SvgDrawing() {}

    public static String draw(PlanGraph graph) {
        var sketch = Sketch.of(graph);
        var text = new StringBuilder();
        text.append(String.format(Locale.ROOT,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%.0f\" height=\"%.0f\""
                        + " font-family=\"sans-serif\" font-size=\"12\">%n",
                sketch.size().x() + 2 * MARGIN,
                sketch.size().y() + 2 * MARGIN));
        text.append("<defs><marker id=\"tip\" viewBox=\"0 0 8 8\" refX=\"8\" refY=\"4\" markerWidth=\"8\""
                + " markerHeight=\"8\" orient=\"auto\"><path d=\"M0 0 8 4 0 8z\"/></marker></defs>\n");
        text.append(String.format(Locale.ROOT, "<g transform=\"translate(%.0f %.0f)\">%n", MARGIN, MARGIN));
        sketch.lines().forEach(points -> line(points, text));
        sketch.boxes().forEach(placed -> box(placed, text));
        return text.append("</g>\n</svg>\n").toString();
    }

    private static void box(Sketch.Placed placed, StringBuilder out) {
        var box = placed.box();
        var corner = placed.corner();
        var isPoint = box.kind() == Kind.POINT;
        out.append(String.format(Locale.ROOT,
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" rx=\"4\""
                        + " fill=\"%s\" stroke=\"%s\"%s/>%n",
                corner.x(), corner.y(), placed.size().x(), placed.size().y(),
                isPoint ? "#fff" : "#eef4fb", isPoint ? "#999" : "#345",
                isPoint ? " stroke-dasharray=\"4 3\"" : ""));
        var y = corner.y() + Sketch.LINE;
        for (var line : box.label().lines().toList()) {
            out.append(String.format(Locale.ROOT,
                    "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"middle\"%s>%s</text>%n",
                    corner.x() + placed.size().x() / 2, y, isPoint ? " fill=\"#777\"" : "", escaped(line)));
            y += Sketch.LINE;
        }
    }

    private static void line(List<Sketch.Point> points, StringBuilder out) {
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
