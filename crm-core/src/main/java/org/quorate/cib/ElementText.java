package org.quorate.cib;

import java.util.HexFormat;
import java.util.Map;
import org.quorate.model.text.Printable;

/** Writes elements as XML. {@link XmlReader} reads them back. */
public final class ElementText {

    private ElementText() {}

    /** Writes one element per line, indented by two spaces per level. */
    public static String indented(Element element) {
        var out = new StringBuilder();
        write(element, 0, out);
        return out.toString();
    }

    /** Writes the element on a single line. */
    public static String line(Element element) {
        var out = new StringBuilder();
        write(element, -1, out);
        return out.toString();
    }

    private static void write(Element element, int depth, StringBuilder out) {
        var isIndented = depth >= 0;
        out.repeat("  ", Math.max(0, depth)).append('<').append(element.name());
        for (Map.Entry<String, String> attribute : element.attributes().entrySet()) {
            out.append(' ').append(attribute.getKey()).append("=\"");
            escape(attribute.getValue(), out);
            out.append('"');
        }
        boolean isLeaf = element.children().isEmpty() && element.comments().isEmpty();
        if (isLeaf && element.text().isEmpty()) {
            out.append(isIndented ? "/>\n" : "/>");
            return;
        }
        out.append('>');
        escape(element.text(), out);
        if (!isLeaf) {
            out.append(isIndented ? "\n" : "");
            for (var comment : element.comments()) {
                out.repeat("  ", depth + 1).append("<!--").append(XmlComments.encoded(comment))
                        .append(isIndented ? "-->\n" : "-->");
            }
            element.children().forEach(child -> write(child, isIndented ? depth + 1 : -1, out));
            out.repeat("  ", Math.max(0, depth));
        }
        out.append("</").append(element.name()).append(isIndented ? ">\n" : ">");
    }

    private static void escape(String text, StringBuilder out) {
        for (var i = 0; i < text.length(); i++) {
            var c = text.charAt(i);
            switch (c) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '"' -> out.append("&quot;");
                case '\n', '\r', '\t' -> out.append("&#").append((int) c).append(';');
                default -> {
                    if (isXml(text, i) && Printable.isControl(c)) {
                        out.append("&#").append((int) c).append(';');
                    } else if (isXml(text, i)) {
                        out.append(c);
                    } else {
                        out.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
                    }
                }
            }
        }
    }

    /**
     * Whether XML 1.0 allows the character. One illegal character makes a parser reject the whole document.
     */
    private static boolean isXml(String text, int at) {
        char c = text.charAt(at);
        if (Character.isHighSurrogate(c)) {
            return at + 1 < text.length() && Character.isLowSurrogate(text.charAt(at + 1));
        }
        if (Character.isLowSurrogate(c)) {
            return at > 0 && Character.isHighSurrogate(text.charAt(at - 1));
        }
        return c >= ' ' && c < '\ufffe';
    }
}
