package org.quorate.crmsh.commands.ra;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.agent.AgentMetadata;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.language.AgentKnowledge;
import org.quorate.model.AgentName;

/**
 * Supplies advised operations and timeouts from this machine's agents when the shell works on a file. It
 * lists no agents, because a file may name agents that only other machines have.
 */
public record AdvisingAgents(Session session) implements AgentKnowledge {

    /** Returns the daemon's agents, or the local ones when the shell works on a file without a daemon. */
    public static AgentKnowledge of(Session session) {
        return session.isOnFile() && session.agents().agents().isEmpty()
                ? new AdvisingAgents(session)
                : session.agents();
    }

    @Override
    public SortedSet<AgentName> agents() {
        return new TreeSet<>();
    }

    @Override
    public Optional<AgentMetadata> metadata(AgentName agent) {
        return session.localAgents().metadata(agent);
    }
}
