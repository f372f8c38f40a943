package org.quorate.language;

/** Quotes words so that {@link Lexer} reads them back. */
final class Words {

    private Words() {}

    /**
     * Puts a value in double quotes, unless it is non-empty and has only letters, digits and {@code _ . -}.
     */
    static String value(String value) {
        return isBare(value) ? value : quoted(value);
    }

    /** Whether the value can be written without quotes. */
    static boolean isBare(String value) {
        boolean bare = !value.isEmpty();
        for (int i = 0; bare && i < value.length(); i++) {
            char c = value.charAt(i);
            bare = Character.isLetterOrDigit(c) || c == '_' || c == '.' || c == '-';
        }
        return bare;
    }

    /** Quotes a word of a rule only if the lexer would otherwise split or change it. */
    static String raw(String word) {
        boolean bare = !word.isEmpty();
        for (int i = 0; bare && i < word.length(); i++) {
            char c = word.charAt(i);
            bare = !Typography.isBlank(c) && !Typography.isInvisible(c) && Typography.closing(word, i) < 0
                    && c != '"' && c != '\'' && c != '\\';
        }
        return bare ? word : quoted(word);
    }

    private static String quoted(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
