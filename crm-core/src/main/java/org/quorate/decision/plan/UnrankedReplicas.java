package org.quorate.decision.plan;

import java.time.Instant;
import java.util.List;
import org.quorate.model.AgentName;
import org.quorate.model.Claim;
import org.quorate.model.Danger;
import org.quorate.model.DataPosition;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.ClusterState;

/**
 * Finds replicas that can be promoted although they lack acknowledged writes, and nothing would tell.
 * Debian's agent for Redis calls a replica without a link healthy, and its promotion erases the rows on all
 * servers.
 */
public final class UnrankedReplicas {

    private static final AgentName REDIS = AgentName.ocf("heartbeat", "redis");

    private UnrankedReplicas() {}

    /** Whoever has set {@code data-loss} has decided what to do, and positions are ranked. */
    public static List<Danger> in(ClusterState state, Instant now) {
        var configuration = state.configuration();
        return configuration.primitives().stream()
                .filter(primitive -> primitive.agent().equals(REDIS)
                        && Claim.of(configuration, primitive.id()) == Claim.PROMOTE
                        && !new EffectiveAttributes(configuration, now).meta(primitive)
                                .containsKey("data-loss")
                        && state.nodes().values().stream().noneMatch(
                                node -> node.attributes()
                                        .containsKey(DataPosition.ATTRIBUTE + primitive.id())))
                .map(primitive -> configuration.topOf(primitive.id()))
                .map(top -> new Danger(top,
                        "has Debian's agent for Redis, so a move to a stale replica erases rows;"
                                + " replace it with ocf:quorate:Redis, or accept that: crm resource meta "
                                + top
                                + " set data-loss allow"))
                .toList();
    }
}
