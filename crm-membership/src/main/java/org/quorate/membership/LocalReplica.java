package org.quorate.membership;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * This node's replica, for a node that continues the log alone (docs/design/pair.md). Closing and opening
 * block, and only one thread may do that. A failure is reported as {@link MembershipEvent.LogFailed}.
 */
public interface LocalReplica {

    /** The nodes in any replica list that is in force here, also during a change. Thread-safe. */
    SortedSet<NodeName> replicas();

    /** The nodes that were heard within D, and whose logs can be continued with this one. Thread-safe. */
    SortedSet<NodeName> kin();

    /** The nodes that are heard, and have gone on alone in an epoch of their own. Thread-safe. */
    SortedSet<NodeName> rivals();

    /** Closes the replica, so that it acknowledges nothing any more. Empty if that has failed. */
    Optional<Closed> suspend();

    /** Opens the replica as it was. */
    void resume();

    /**
     * Records the warrant durably, and opens the replica as the only one. All its entries are then committed,
     * and the command follows them before any other, also after a crash.
     *
     * @param lineage the lineage after the command
     */
    void resumeAlone(Lineage lineage, byte[] command);

    /**
     * What a closed replica holds.
     *
     * @param commands the commands after the last applied one, by index; they may be uncommitted
     */
    record Closed(SortedSet<NodeName> replicas, SortedMap<Long, byte[]> commands) {}
}
