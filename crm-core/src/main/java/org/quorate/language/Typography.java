package org.quorate.language;

import java.util.ArrayList;
import java.util.List;

/**
 * Invisible characters, and those that word processors, mail programs and web pages substitute for a blank, a
 * quote or a minus.
 */
final class Typography {

    private static final String DOUBLE = "\u201c\u201d\u201e\u201f";
    private static final String SINGLE = "\u2018\u2019\u201a\u201b";
    private static final String DASHES = "\u2010\u2011\u2012\u2013\u2014\u2212";
    /** Line-break hints and text-direction marks. */
    private static final String INVISIBLE = "\u00ad\u200b\u200e\u200f\u2060\ufeff";

    private Typography() {}

    /** Whether the character separates words. Includes no-break spaces. */
    static boolean isBlank(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c);
    }

    static boolean isInvisible(char c) {
        return INVISIBLE.indexOf(c) >= 0 || (c >= '\u202a' && c <= '\u202e')
                || (c >= '\u2066' && c <= '\u2069');
    }

    /**
     * The index of the closing curly quote, which must end a word on the same line. It is -1 if there is
     * none; the opening character is then ordinary text.
     */
    static int closing(String text, int begin) {
        char c = text.charAt(begin);
        var same = DOUBLE.indexOf(c) >= 0 ? DOUBLE : SINGLE.indexOf(c) >= 0 ? SINGLE : "";
        for (int i = begin + 1; !same.isEmpty() && i < text.length() && text.charAt(i) != '\n'; i++) {
            boolean isEnd = i + 1 == text.length() || isBlank(text.charAt(i + 1));
            if (isEnd && same.indexOf(text.charAt(i)) >= 0) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Joins and unquotes arguments in curly quotes, which a shell does not recognize. An argument with a
     * blank was properly quoted and stays.
     */
    static List<String> unquoted(List<String> arguments) {
        var meant = new ArrayList<String>();
        for (int i = 0; i < arguments.size(); i++) {
            int last = i;
            while (last < arguments.size() && !hasBlank(arguments.get(last))) {
                last++;
            }
            var text = String.join(" ", arguments.subList(i, Math.max(last, i + 1)));
            int begin = arguments.get(i).indexOf('=') + 1;
            int end = last == i || begin == text.length() ? -1 : closing(text, begin);
            if (end < 0) {
                meant.add(arguments.get(i));
            } else {
                meant.add(text.substring(0, begin) + text.substring(begin + 1, end));
                i += (int) text.substring(begin, end).chars().filter(c -> c == ' ').count();
            }
        }
        return meant;
    }

    private static boolean hasBlank(String argument) {
        return argument.isEmpty() || argument.chars().anyMatch(Character::isWhitespace);
    }

    /** Replaces a leading dash with a minus. */
    static String withMinus(String word) {
        return !word.isEmpty() && DASHES.indexOf(word.charAt(0)) >= 0 ? "-" + word.substring(1) : word;
    }
}
