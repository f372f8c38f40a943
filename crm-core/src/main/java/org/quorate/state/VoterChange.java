package org.quorate.state;

import java.util.List;
import org.quorate.membership.NodeName;

/** An operator's request to add, remove or replace one voter. */
public sealed interface VoterChange {

    NodeName voter();

    /** Adds a node or an arbiter. It gets the next unused number for its name. */
    record Add(NodeName voter, NodeStatus.Kind kind, String log, List<String> heartbeats)
            implements
                VoterChange {

        public Add {
            heartbeats = List.copyOf(heartbeats);
        }
    }

    record Remove(NodeName voter) implements VoterChange {}

    /**
     * Replaces a voter that has lost its data folder. The old voter is removed. When that has settled, the
     * new one is added with the next number.
     *
     * @param successor its new name
     * @param log its new log address; empty to keep the old one
     * @param heartbeats its new heartbeat addresses; empty to keep the old ones
     */
    record Replace(NodeName voter, NodeName successor, String log, List<String> heartbeats)
            implements
                VoterChange {

        public Replace {
            heartbeats = List.copyOf(heartbeats);
        }

        /** Under the same name. */
        public Replace(NodeName voter, String log, List<String> heartbeats) {
            this(voter, voter, log, heartbeats);
        }
    }
}
