package org.quorate.simulation.exhaustive;

import java.util.SortedMap;
import java.util.TreeMap;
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

    /** The entry of this log with that index, or the last one. */
    Agreed upTo(long last) {
        return index <= last || before == null ? this : before.upTo(last);
    }

    /** The last entry that both logs have. */
    Agreed sharedWith(Agreed other) {
        long shorter = Math.max(index, other.index) - 1;
        return equals(other) ? this : upTo(shorter).sharedWith(other.upTo(shorter));
    }

    /** The commands after an earlier entry of this log, by index. */
    SortedMap<Long, Command> commandsAfter(Agreed earlier) {
        var commands = new TreeMap<Long, Command>();
        for (var entry = this; entry != null && entry.index > earlier.index; entry = entry.before) {
            if (entry.content instanceof Ordered(var command)) {
                commands.put(entry.index, command);
            }
        }
        return commands;
    }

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
