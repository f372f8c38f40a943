package org.quorate.model.text;

/** Checks whether a text is a number. It is called often, so it uses no regular expression. */
public final class Numbers {

    private Numbers() {}

    /** Whether the text consists of 1 to {@code most} digits. */
    public static boolean isWhole(String text, int most) {
        return isDigits(text, 0, most);
    }

    /** Also accepts a leading minus. */
    public static boolean isSigned(String text, int most) {
        return isDigits(text, text.startsWith("-") ? 1 : 0, most);
    }

    private static boolean isDigits(String text, int from, int most) {
        var length = text.length();
        if (length == from || length - from > most) {
            return false;
        }
        for (var i = from; i < length; i++) {
            var c = text.charAt(i);
            if (c < '0' || c > '9') {
                return false;
            }
        }
        return true;
    }
}
