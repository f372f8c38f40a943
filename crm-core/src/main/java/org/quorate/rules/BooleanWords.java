package org.quorate.rules;

import java.util.Locale;
import java.util.Set;

/**
 * Parses booleans (Pacemaker Explained, "Boolean"). {@code true on yes y 1} are true, and anything else is
 * false.
 */
public final class BooleanWords {

    private static final Set<String> TRUE = Set.of("true", "on", "yes", "y", "1");

    private BooleanWords() {}

    public static boolean isTrue(String word) {
        return TRUE.contains(word.strip().toLowerCase(Locale.ROOT));
    }
}
