package org.quorate.state.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Request;
import org.quorate.state.RuleChange;

/**
 * Implements {@code shutdown-lock}: the resources of a cleanly shut down node wait for it. Clones and fence
 * devices are exempt.
 */
public final class Locks {

    private Locks() {}

    /** When a lock ends by itself; {@link Instant#MAX} for never, {@link Instant#MIN} with the option off. */
    public static Instant end(Configuration configuration, Request.Lock lock) {
        return isOn(configuration)
                ? Durations.parse(OptionCatalog.property(configuration, "shutdown-lock-limit"))
                        .filter(Duration::isPositive).map(lock.since()::plus).orElse(Instant.MAX)
                : Instant.MIN;
    }

    private static boolean isOn(Configuration configuration) {
        return OptionCatalog.isOn(configuration, "shutdown-lock");
    }

    static ClusterState locked(ClusterState state, Command.NodeLeaving leaving) {
        var configuration = state.configuration();
        if (!isOn(configuration) || !RuleChange.LOCKS.isInForce(state)) {
            return state;
        }
        var lock = new Request.Lock(leaving.node(), state.position().index(), leaving.at());
        var after = state;
        for (var primitive : configuration.primitives()) {
            var id = primitive.id();
            if (!primitive.isFenceDevice() && configuration.cloneOf(id).isEmpty()
                    && Serving.isOn(state, id, leaving.node())) {
                after = Requests.with(after, configuration.topOf(id), lock);
            }
        }
        return after;
    }

    /** Releases the locks after a cleanup on these nodes. An empty list means all nodes. */
    static ClusterState released(ClusterState state, ResourceId resource, List<NodeName> nodes) {
        var top = state.configuration().topOf(resource);
        var status = state.resource(top);
        var kept = status.requests().stream().filter(request -> !(request instanceof Request.Lock lock
                && (nodes.isEmpty() || nodes.contains(lock.to())))).toList();
        return kept.equals(status.requests()) ? state : state.with(top, status.withRequests(kept));
    }
}
