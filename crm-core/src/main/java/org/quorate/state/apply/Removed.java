package org.quorate.state.apply;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.ResourceStatus;
import org.quorate.state.VersionedConfiguration;
import org.quorate.state.work.Work;

/** Drops a removed resource from the state, once it runs nowhere and has no pending action. */
final class Removed {

    private Removed() {}

    static ClusterState forgotten(ClusterState state) {
        var configuration = state.configuration();
        if (state.cib().removed().isEmpty() && state.resources().keySet().stream()
                .allMatch(id -> configuration.resource(id).isPresent()
                        || configuration.primitive(id).isPresent())) {
            return state;
        }
        var wanted = underWay(state);
        configuration.resources().forEach(resource -> wanted.add(resource.id()));
        configuration.instances().forEach(instance -> wanted.add(instance.id()));
        var kept = new TreeMap<>(state.resources());
        kept.entrySet().removeIf(entry -> !wanted.contains(entry.getKey()) && isHarmless(entry.getValue()));
        var cib = state.cib();
        var definitions = cib.removed().stream()
                .filter(one -> kept.containsKey(one.id()) || wanted.contains(one.id())).toList();
        if (kept.size() == state.resources().size() && definitions.size() == cib.removed().size()) {
            return state;
        }
        return state.withResources(kept)
                .withCib(
                        new VersionedConfiguration(cib.version(), cib.current(), cib.history(), definitions,
                                cib.access()));
    }

    /** The resources with a pending action, which still need their definitions. */
    private static Set<ResourceId> underWay(ClusterState state) {
        var ids = new HashSet<ResourceId>();
        var progress = state.progress();
        for (var action : progress.transition().actions()) {
            if (!progress.hasEnded(action) && action.work() instanceof Work.Run run) {
                ids.add(run.resource());
            }
        }
        return ids;
    }

    private static boolean isHarmless(ResourceStatus status) {
        return status.owners().isEmpty() && status.nodes().values().stream()
                .allMatch(node -> switch (node.activity()) {
                    case Activity.Inactive _,Activity.Unknown _ -> true;
                    case Activity.Active _,Activity.Failing _,Activity.StopFailed _ -> false;
                });
    }
}
