package org.quorate.model;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of one configuration, with a cached index. Configurations share the elements but never
 * the index, which may depend on their other parts.
 */
final class IndexedList<T, I> extends AbstractList<T> implements RandomAccess {

    private final List<T> elements;
    /** Built on first use. Two racing threads may each build it. */
    private volatile @Nullable I index;

    private IndexedList(List<T> elements) {
        this.elements = elements;
    }

    /** A list of the same elements that has no index yet. */
    static <T> List<T> of(List<T> elements) {
        return new IndexedList<>(
                elements instanceof IndexedList<T, ?> other ? other.elements : List.copyOf(elements));
    }

    /** The index of a list that {@link #of} returned. Always ask a list for the same kind of index. */
    @SuppressWarnings("unchecked")
    static <T, I> I index(List<T> list, Supplier<I> build) {
        var indexed = (IndexedList<T, I>) list;
        var known = indexed.index;
        if (known == null) {
            known = build.get();
            indexed.index = known;
        }
        return known;
    }

    @Override
    public T get(int place) {
        return elements.get(place);
    }

    @Override
    public int size() {
        return elements.size();
    }
}
