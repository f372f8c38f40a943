package org.quorate.cib;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.quorate.model.text.Printable;

/**
 * Converts elements to and from text. The writer also writes whole files. The reader only handles a single
 * element in a line of the crm language, without declarations.
 */
public final class ElementText {

    /** The maximum nesting depth of elements. */
    private static final int MAX_DEPTH = 100;

    private final String text;
    private int at;

    private ElementText(String text) {
        this.text = text;
    }

    /** The text is not a well-formed element. */
    public static final class Malformed extends RuntimeException {

        private static final long serialVersionUID = 1;

        Malformed(String message) {
            super(message, null, false, false);
        }
    }

    // ----- writing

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

    // ----- reading

    /**
     * Parses a text that consists of one element.
     *
     * @throws Malformed saying what is wrong and at which character
     */
    public static Element read(String text) {
        var reader = new ElementText(text);
        reader.skipBlanks();
        var element = reader.element(0);
        reader.skipBlanks();
        if (reader.at < text.length()) {
            throw reader.wrong("unexpected text after the end of <" + element.name() + ">");
        }
        return element;
    }

    private Malformed wrong(String what) {
        return new Malformed(what + " (at character " + (at + 1) + ")");
    }

    private Element element(int depth) {
        if (depth > MAX_DEPTH) {
            throw wrong("elements are nested more than " + MAX_DEPTH + " deep");
        }
        expect("<");
        var name = name();
        var attributes = attributes();
        if (text.startsWith("/>", at)) {
            at += 2;
            return new Element(name, attributes, List.of(), "");
        }
        expect(">");
        var children = new ArrayList<Element>();
        var content = new StringBuilder();
        var comments = new ArrayList<String>();
        while (!text.startsWith("</", at)) {
            if (at >= text.length()) {
                throw wrong("the end of <" + name + "> is missing");
            }
            if (text.startsWith("<!--", at)) {
                comments.add(comment());
            } else if (text.charAt(at) == '<') {
                children.add(XmlComments.adopt(name, comments, element(depth + 1)));
            } else {
                content.append(character());
            }
        }
        expect("</" + name);
        skipBlanks();
        expect(">");
        return new Element(name, attributes, children, content.toString().strip(), comments);
    }

    private String comment() {
        expect("<!--");
        int start = at;
        at = Math.max(at, text.indexOf("-->", at));
        var comment = text.substring(start, at);
        expect("-->");
        return XmlComments.decoded(comment);
    }

    private SequencedMap<String, String> attributes() {
        var attributes = new LinkedHashMap<String, String>();
        skipBlanks();
        while (at < text.length() && text.charAt(at) != '>' && text.charAt(at) != '/') {
            var name = name();
            expect("=");
            var quote = at < text.length() ? text.charAt(at) : ' ';
            if (quote != '"' && quote != '\'') {
                throw wrong("the value of " + name + " must be in quotes");
            }
            at++;
            var value = new StringBuilder();
            while (at < text.length() && text.charAt(at) != quote) {
                value.append(character());
            }
            expect(String.valueOf(quote));
            if (attributes.put(name, value.toString()) != null) {
                throw wrong("the attribute " + name + " is given twice");
            }
            skipBlanks();
        }
        return attributes;
    }

    private String name() {
        int start = at;
        while (at < text.length() && (Character.isLetterOrDigit(text.charAt(at))
                || "_-.:".indexOf(text.charAt(at)) >= 0)) {
            at++;
        }
        if (at == start) {
            throw wrong("a name is missing");
        }
        return text.substring(start, at);
    }

    private String character() {
        var c = text.charAt(at);
        if (c != '&') {
            at++;
            return String.valueOf(c);
        }
        int end = text.indexOf(';', at);
        var entity = end < 0 ? "" : text.substring(at + 1, end);
        var meant = switch (entity) {
            case "amp" -> "&";
            case "lt" -> "<";
            case "gt" -> ">";
            case "quot" -> "\"";
            case "apos" -> "'";
            case String number when number.matches("#\\d{1,7}") -> codePoint(number);
            default -> throw wrong("'&' does not begin a known entity; write &amp; for the character");
        };
        at = end + 1;
        return meant;
    }

    private String codePoint(String number) {
        var code = Integer.parseInt(number.substring(1));
        if (!Character.isValidCodePoint(code)) {
            throw wrong("&" + number + "; is not a character");
        }
        return Character.toString(code);
    }

    private void skipBlanks() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private void expect(String wanted) {
        if (!text.startsWith(wanted, at)) {
            throw wrong("'" + wanted + "' is missing");
        }
        at += wanted.length();
    }
}
