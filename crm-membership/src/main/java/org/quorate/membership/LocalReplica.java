package org.quorate.membership;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * This node's replica, for a node that continues the log alone (docs/design/pair.md). Closing and opening
 * block, and only one thread may do that. A failure shows as {@link MembershipView#logFault}, and the
 * replica is tried again until it opens.
 */
public interface LocalReplica {

    /** The nodes in any replica list that is in force here, also during a change. Thread-safe. */
    SortedSet<NodeName> replicas();

    /** The nodes that were heard within D, and whose logs can be continued with this one. Thread-safe. */
    SortedSet<NodeName> kin();

    /** The nodes that are heard, and have gone on alone in an epoch of their own. Thread-safe. */
    SortedSet<NodeName> rivals();

    /**
     * Closes the replica, so that it acknowledges nothing any more. Empty if the daemon is ending. If there
     * is a {@link MembershipView#logFault} afterwards, the log was not read, and only {@link #resume} may
     * follow.
     */
    Optional<Closed> suspend();

    /** Opens the replica as it was. */
    void resume();

    /**
     * Records the warrant durably, and opens the replica as the only one. All its entries are then committed,
     * and the command follows them before any other, also after a crash. Waits until the disk takes it.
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
