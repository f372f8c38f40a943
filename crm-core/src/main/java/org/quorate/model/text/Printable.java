package org.quorate.model.text;

/** Escapes control characters in text from agents and users, so that it is safe to show on a terminal. */
public final class Printable {

    /** What a decoder puts in place of bytes that are not in its encoding. */
    public static final char UNDECODABLE = '\ufffd';

    private static final char FIRST_OF_C1 = 0x80;
    private static final char LAST_OF_C1 = 0x9f;

    private Printable() {}

    /** Whether a character is a control character, including tab and line feed. */
    public static boolean isControl(char each) {
        return each < ' ' || each == 0x7f || (each >= FIRST_OF_C1 && each <= LAST_OF_C1);
    }

    /**
     * Escapes every control character, as in {@code \n}, {@code \t}, {@code \r} or {@code \x1b}. The result
     * is one line.
     */
    public static String line(String text) {
        return shown(text, "");
    }

    /** Escapes all control characters except line feeds and tabs. */
    public static String text(String text) {
        return shown(text, "\n\t");
    }

    /** Whether {@link #text} would return the text unchanged. */
    public static boolean isText(String text) {
        return text.chars().noneMatch(each -> isControl((char) each) && each != '\n' && each != '\t');
    }

    private static String shown(String text, String kept) {
        int first = 0;
        while (first < text.length() && !isControl(text.charAt(first))) {
            first++;
        }
        if (first == text.length()) {
            return text;
        }
        var shown = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (isControl(each) && kept.indexOf(each) < 0) {
                shown.append(switch (each) {
                    case '\n' -> "\\n";
                    case '\t' -> "\\t";
                    case '\r' -> "\\r";
                    default -> "\\x" + (each < 0x10 ? "0" : "") + Integer.toHexString(each);
                });
            } else {
                shown.append(each);
            }
        }
        return shown.toString();
    }

    /** Whether a decoder has lost some of the text. Different inputs then look the same. */
    public static boolean hasLostBytes(String decoded) {
        return decoded.indexOf(UNDECODABLE) >= 0;
    }
}
