package org.quorate.membership;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The epochs of a log. A new one begins whenever a voter goes on alone (docs/design/pair.md).
 *
 * @param epochs random ids, the newest first, each the child of the next; without {@link #FIRST}
 * @param expelled for each node that a forced quorum has left behind, its voter number at that time. That
 *     replica may have entries that this log lacks
 */
public record Lineage(List<Long> epochs, SortedMap<NodeName, Integer> expelled) {

    /** The epoch of the set-up, and the ancestor of all others. */
    public static final long FIRST = 0;
    public static final Lineage NONE = new Lineage(List.of(), new TreeMap<>());
    /** A voter that returns is only a few epochs behind, because none ends without it. */
    private static final int MOST_EPOCHS = 256;

    public Lineage {
        epochs = List.copyOf(epochs);
        expelled = Collections.unmodifiableSortedMap(new TreeMap<>(expelled));
    }

    public long epoch() {
        return epochs.isEmpty() ? FIRST : epochs.getFirst();
    }

    /** Whether that epoch is this one or an ancestor. */
    public boolean has(long epoch) {
        return epoch == FIRST || epochs.contains(epoch);
    }

    public boolean isExpelled(NodeName node, int number) {
        return number <= expelled.getOrDefault(node, 0);
    }

    /** The lineage of a child epoch that leaves these replicas behind. */
    public Lineage next(long epoch, Map<NodeName, Integer> leftBehind) {
        var all = new TreeMap<>(expelled);
        all.putAll(leftBehind);
        return new Lineage(Stream.concat(Stream.of(epoch), epochs.stream()).limit(MOST_EPOCHS).toList(), all);
    }
}
