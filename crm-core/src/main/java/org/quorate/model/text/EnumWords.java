package org.quorate.model.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Converts enum constants to and from keywords: {@code TIMED_OUT} is {@code timed-out}. Parsing ignores case.
 */
public final class EnumWords {

    /** Each enum's words, by ordinal. Every log entry and event needs several. */
    private static final ClassValue<List<String>> WORDS = new ClassValue<>() {

        @Override
        protected List<String> computeValue(Class<?> kind) {
            var words = new ArrayList<String>();
            for (var constant : kind.getEnumConstants()) {
                words.add(((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-'));
            }
            return List.copyOf(words);
        }
    };

    private EnumWords() {}

    @SuppressWarnings("EnumOrdinal") // the list is made from the constants
    public static String word(Enum<?> constant) {
        return WORDS.get(constant.getDeclaringClass()).get(constant.ordinal());
    }

    /** The capitalized keyword, such as {@code Mandatory}. */
    public static String capital(Enum<?> constant) {
        var word = word(constant);
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    public static <E extends Enum<E>> Optional<E> parse(Class<E> kind, String word) {
        int ordinal = WORDS.get(kind).indexOf(word.toLowerCase(Locale.ROOT));
        return ordinal < 0 ? Optional.empty() : Optional.of(kind.getEnumConstants()[ordinal]);
    }

    /** The keywords of all constants of an enum, in order. */
    public static <E extends Enum<E>> List<String> all(Class<E> kind) {
        return WORDS.get(kind);
    }
}
