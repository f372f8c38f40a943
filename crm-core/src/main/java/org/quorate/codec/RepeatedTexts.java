package org.quorate.codec;

import java.nio.charset.StandardCharsets;

/**
 * Interns the ASCII strings of a document. A status repeats node and operation names thousands of times.
 * Sharing them saves time and memory, and improves cache locality.
 */
final class RepeatedTexts {

    /** Table sizes are powers of two. On a collision the later text stays. */
    private static final int LEAST_PLACES = 4096;
    private static final int MOST_PLACES = 1 << 18;
    /** The table grows with the document, because a large status repeats texts far apart, once per node. */
    private static final int BYTES_PER_PLACE = 128;
    /** Longer texts are rarely repeated. */
    private static final int LONGEST = 40;

    private final byte[] bytes;
    private final String[] texts;
    private final String[] names = new String[LEAST_PLACES];

    RepeatedTexts(byte[] bytes) {
        this.bytes = bytes;
        texts = new String[Math.clamp(Integer.highestOneBit(bytes.length / BYTES_PER_PLACE + 1), LEAST_PLACES,
                MOST_PLACES)];
        java.util.Arrays.fill(texts, "");
        java.util.Arrays.fill(names, "");
    }

    /** @param hash any deterministic hash of the bytes from begin to end */
    String text(int begin, int end, int hash) {
        if (end - begin > LONGEST) {
            return made(begin, end);
        }
        var place = place(hash, texts);
        var known = texts[place];
        if (isThere(known, begin, end)) {
            return known;
        }
        var made = made(begin, end);
        texts[place] = made;
        return made;
    }

    /** Like {@link #text}, but returns the same instance as an equal string constant. */
    String name(int begin, int end, int hash) {
        var place = place(hash, names);
        var known = names[place];
        if (isThere(known, begin, end)) {
            return known;
        }
        var made = made(begin, end).intern();
        names[place] = made;
        return made;
    }

    private static int place(int hash, String... places) {
        return (hash ^ (hash >>> 12) ^ (hash >>> 24)) & (places.length - 1);
    }

    private String made(int begin, int end) {
        return new String(bytes, begin, end - begin, StandardCharsets.ISO_8859_1);
    }

    private boolean isThere(String known, int begin, int end) {
        if (known.length() != end - begin) {
            return false;
        }
        for (var i = begin; i < end; i++) {
            if (known.charAt(i - begin) != bytes[i]) {
                return false;
            }
        }
        return true;
    }
}
