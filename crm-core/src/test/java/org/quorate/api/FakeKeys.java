package org.quorate.api;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.membership.NodeName;

/** Keys that only count their rotations. */
public final class FakeKeys implements ClusterKeys {

    private final SortedSet<NodeName> restricted = new TreeSet<>();
    private int generation;

    @Override
    public Rotated rotate(Arbiters restricting) {
        generation++;
        return new Rotated(generation, 0, List.of());
    }

    @Override
    public int generation() {
        return generation;
    }

    /** A test may add to it. */
    @Override
    public SortedSet<NodeName> restricted() {
        return restricted;
    }

    @Override
    public List<String> advice() {
        return List.of();
    }
}
