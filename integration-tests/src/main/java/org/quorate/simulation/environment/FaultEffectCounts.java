package org.quorate.simulation.environment;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts how often each fault took effect: {@link FaultEffect}s and the enum constants that describe faults.
 */
public final class FaultEffectCounts {

    private final Map<Enum<?>, Integer> counts = new HashMap<>();

    public void note(Enum<?> what) {
        counts.merge(what, 1, Integer::sum);
    }

    public synchronized void add(FaultEffectCounts others) {
        others.counts.forEach((what, count) -> counts.merge(what, count, Integer::sum));
    }

    public int of(Enum<?> what) {
        return counts.getOrDefault(what, 0);
    }

    /** The counts by name. */
    SortedMap<String, Integer> all() {
        var all = new TreeMap<String, Integer>();
        counts.forEach((what, count) -> all.put(what.getDeclaringClass().getSimpleName() + " " + what.name(),
                count));
        return Collections.unmodifiableSortedMap(all);
    }

    @Override
    public String toString() {
        return all().toString();
    }
}
