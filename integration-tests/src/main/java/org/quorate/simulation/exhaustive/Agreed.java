package org.quorate.simulation.exhaustive;

import org.jspecify.annotations.Nullable;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/**
 * A log entry, linked to all entries before it. Each distinct sequence of entries has one object.
 *
 * @param number a unique id
 * @param commandIndex the index of the newest command up to here
 * @param state the state after this entry
 */
record Agreed(int number, @Nullable Agreed before, long index, long commandIndex, Content content,
        ClusterState state, Standings standings) {

    /** The payload of an entry. */
    sealed interface Content {}

    record Ordered(Command command) implements Content {}

    /** The proof that a voter has caught up in this life. */
    record Token(NodeName node, int life) implements Content {}

    record Nothing() implements Content {}

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public String toString() {
        return Long.toString(index);
    }
}
