package org.quorate.daemon;

import java.time.Instant;
import java.util.function.Supplier;
import org.quorate.agent.NeedsReset;
import org.quorate.membership.NodeName;
import org.quorate.model.MetaAttributes;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.rules.ClusterOptions;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.KillableAgents;
import org.quorate.state.Claims;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus.Isolation;

/**
 * Finds the resources whose takeover relies on this node's watchdog: those that must not run twice and that
 * the guardian cannot end.
 */
final class ResetNeeds {

    private final NodeName self;
    private final Supplier<ClusterState> state;

    ResetNeeds(NodeName self, Supplier<ClusterState> state) {
        this.self = self;
        this.state = state;
    }

    NeedsReset of(String resource) {
        var now = state.get();
        var node = now.nodes().get(self);
        if (node == null || node.traits().isolation() != Isolation.WATCHDOG
                || ClusterOptions.of(now.configuration()).fencing().keepsWithoutQuorum()) {
            return NeedsReset.NEVER;
        }
        return now.definition(new ResourceId(resource)).filter(primitive -> isUnkillable(now, primitive))
                .map(primitive -> Claims.isOfPromotion(now, primitive.id())
                        ? NeedsReset.PROMOTED
                        : NeedsReset.STARTED)
                .orElse(NeedsReset.NEVER);
    }

    private static boolean isUnkillable(ClusterState state, Primitive primitive) {
        var configuration = state.configuration();
        return !primitive.isFenceDevice()
                && MetaAttributes.exclusivity(configuration, primitive.id()) == Exclusivity.AT_MOST_ONE
                && !KillableAgents.isKillable(primitive,
                        new EffectiveAttributes(configuration, Instant.now()).options(primitive));
    }
}
