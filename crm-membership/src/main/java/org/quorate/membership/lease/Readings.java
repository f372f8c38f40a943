package org.quorate.membership.lease;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One number, usually a time, for each of a few keys, in their order. Immutable. Each heartbeat changes a
 * dozen of these, and copying trees for that would be much of an idle step.
 */
final class Readings<K extends Comparable<K>> {

    private final Object[] keys;
    private final long[] values;

    private Readings(Object[] keys, long[] values) {
        this.keys = keys;
        this.values = values;
    }

    static <K extends Comparable<K>> Readings<K> empty() {
        return new Readings<>(new Object[0], new long[0]);
    }

    int size() {
        return keys.length;
    }

    @SuppressWarnings("unchecked") // only with() adds keys
    K keyAt(int place) {
        return (K) keys[place];
    }

    long valueAt(int place) {
        return values[place];
    }

    boolean has(K key) {
        return placeOf(key) >= 0;
    }

    long get(K key, long otherwise) {
        int place = placeOf(key);
        return place < 0 ? otherwise : values[place];
    }

    private int placeOf(K key) {
        int place = keys.length - 1;
        while (place >= 0 && !key.equals(keys[place])) {
            place--;
        }
        return place;
    }

    Readings<K> with(K key, long value) {
        int place = placeOf(key);
        if (place < 0) {
            return inserted(-Arrays.binarySearch(keys, key) - 1, key, value);
        }
        // Under the daemon's compiler, clone() is a call into the JVM.
        var changed = new long[values.length];
        System.arraycopy(values, 0, changed, 0, values.length);
        changed[place] = value;
        return new Readings<>(keys, changed);
    }

    private Readings<K> inserted(int place, K key, long value) {
        var grown = new Readings<K>(Arrays.copyOf(keys, size() + 1), Arrays.copyOf(values, size() + 1));
        System.arraycopy(keys, place, grown.keys, place + 1, size() - place);
        System.arraycopy(values, place, grown.values, place + 1, size() - place);
        grown.keys[place] = key;
        grown.values[place] = value;
        return grown;
    }

    /** Without the keys whose number is smaller. */
    Readings<K> from(long least) {
        for (long value : values) {
            if (value < least) {
                return at(place -> values[place] >= least);
            }
        }
        return this;
    }

    Readings<K> only(Predicate<K> wanted) {
        return at(place -> wanted.test(keyAt(place)));
    }

    private Readings<K> at(IntPredicate places) {
        var kept = IntStream.range(0, size()).filter(places).toArray();
        return new Readings<>(IntStream.of(kept).mapToObj(this::keyAt).toArray(),
                IntStream.of(kept).mapToLong(this::valueAt).toArray());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Readings<?> same && Arrays.equals(keys, same.keys)
                && Arrays.equals(values, same.values);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(keys) + Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return IntStream.range(0, size()).mapToObj(place -> keys[place] + "=" + values[place])
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
