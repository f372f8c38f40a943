package org.quorate.agent;

import org.quorate.model.AgentName;
import java.util.SortedSet;

/** The agents that are installed on this node. */
public interface AgentCatalog {

    /** All installed agents. Only reads directories, which takes milliseconds. */
    SortedSet<AgentName> agents();

    /** The agent's metadata. The first call runs the agent (up to 30 s); later calls use a cache. */
    Lookup metadata(AgentName name);

    /** An answer of {@link #metadata}. */
    sealed interface Lookup {

        record Found(AgentMetadata metadata) implements Lookup {}

        /** The agent is not installed. The text suggests the closest name. */
        record Unknown(String why) implements Lookup {}

        /** The agent is installed, but its meta-data action failed or printed malformed XML. */
        record Unreadable(String why) implements Lookup {}
    }
}
