package org.quorate.language;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.agent.AgentMetadata;
import org.quorate.model.AgentName;

/** The installed agents. The parser asks only when a statement needs them. */
public interface AgentKnowledge {

    /** Knows no agents, so nothing is checked. Used, for example, on a machine without a running daemon. */
    AgentKnowledge NONE = new AgentKnowledge() {

        @Override
        public SortedSet<AgentName> agents() {
            return new TreeSet<>();
        }

        @Override
        public Optional<AgentMetadata> metadata(AgentName agent) {
            return Optional.empty();
        }
    };

    /** All installed agents; empty if they are unknown. */
    SortedSet<AgentName> agents();

    /** The metadata of an agent; empty if it is unknown. */
    Optional<AgentMetadata> metadata(AgentName agent);
}
