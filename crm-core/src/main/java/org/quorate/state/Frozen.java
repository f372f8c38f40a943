package org.quorate.state;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Makes sorted maps and sets unmodifiable. One that is already unmodifiable is not copied, so states share
 * most of their content. Code that creates an unmodifiable view must therefore never change the collection
 * behind it.
 */
public final class Frozen {

    private static final Class<?> MAP = Collections.unmodifiableSortedMap(new TreeMap<String, String>())
            .getClass();
    private static final Class<?> SET = Collections.unmodifiableSortedSet(new TreeSet<String>()).getClass();

    private Frozen() {}

    /** A copy, unless it is unmodifiable already. */
    public static <K, V> SortedMap<K, V> of(SortedMap<K, V> map) {
        return map.getClass() == MAP ? map : Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }

    /**
     * A persistent map, for large maps that change one entry at a time. A changed copy shares all other
     * entries. {@link #of} would copy thousands of entries for each change.
     */
    public static <K, V> PSortedMap<K, V> shared(SortedMap<K, V> map) {
        return map instanceof PSortedMap<K, V> same ? same : TreePMap.fromSortedMap(map);
    }

    /** The same for a set. */
    public static <T extends Comparable<T>> PSortedSet<T> shared(Set<T> set) {
        return set instanceof PSortedSet<T> same ? same : TreePSet.from(set);
    }

    /** The same as {@link #of} for a set. */
    public static <T> Set<T> of(Set<T> set) {
        return set.getClass() == SET ? set : Collections.unmodifiableSortedSet(new TreeSet<>(set));
    }
}
