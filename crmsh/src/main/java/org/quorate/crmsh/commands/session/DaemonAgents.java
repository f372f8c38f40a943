package org.quorate.crmsh.commands.session;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.agent.AgentMetadata;
import org.quorate.codec.CodecException;
import org.quorate.codec.QueryReplies.AgentList;
import org.quorate.crmsh.client.Api;
import org.quorate.crmsh.client.CallResult;
import org.quorate.language.AgentKnowledge;
import org.quorate.model.AgentName;

/** The agents on the daemon's node. The list is fetched once, and is empty without a daemon. */
final class DaemonAgents implements AgentKnowledge {

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

    private final Api cluster;
    private Optional<SortedSet<AgentName>> names = Optional.empty();

    DaemonAgents(Api cluster) {
        this.cluster = cluster;
    }

    @Override
    public SortedSet<AgentName> agents() {
        if (names.isEmpty()) {
            var found = new TreeSet<AgentName>();
            if (cluster.get("/v1/agents", ANSWER_LIMIT) instanceof CallResult.Done(var body)) {
                body.as(AgentList.class).agents()
                        .forEach(name -> AgentName.parse(name).ifPresent(found::add));
            }
            names = Optional.of(found);
        }
        return names.get();
    }

    @Override
    public Optional<AgentMetadata> metadata(AgentName agent) {
        try {
            return cluster.get("/v1/agents/" + agent, ANSWER_LIMIT) instanceof CallResult.Done(var body)
                    ? Optional.of(body.as(AgentMetadata.class))
                    : Optional.empty();
        } catch (CodecException e) {
            return Optional.empty();
        }
    }
}
