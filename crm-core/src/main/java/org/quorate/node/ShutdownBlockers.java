package org.quorate.node;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.HeldResources;
import org.quorate.rules.ClusterOptions;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus.Presence;

/** Describes what a leaving node still waits for, as far as the log shows it. */
public final class ShutdownBlockers {

    private static final int MOST_NAMED = 5;

    private ShutdownBlockers() {}

    /** For the status: one sentence for each node that is leaving. */
    public static List<String> notes(ClusterState state) {
        return state.nodes().entrySet().stream()
                .filter(node -> node.getValue().presence() == Presence.LEAVING)
                .map(node -> node.getKey() + " is leaving and waits: "
                        + String.join("; ", of(state, node.getKey())))
                .toList();
    }

    /** At least one clause. The failed stops come first, because they need the operator. */
    public static List<String> of(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        if (status == null) {
            return List.of("the node is not a member");
        }
        var held = new HeldResources(state, node, status.incarnation(), Set.of());
        var lines = state.resources().keySet().stream().filter(id -> !held.isLeftAlone(id))
                .sorted(Comparator.comparing(
                        id -> !(state.resource(id).on(node).activity() instanceof Activity.StopFailed)))
                .flatMap(id -> blocker(state, node, id).stream()).toList();
        if (lines.size() > MOST_NAMED) {
            return Stream.concat(lines.stream().limit(MOST_NAMED),
                    Stream.of("and " + (lines.size() - MOST_NAMED) + " more")).toList();
        }
        return lines.isEmpty() ? List.of(withoutResources(state, node)) : lines;
    }

    private static Optional<String> blocker(ClusterState state, NodeName node, ResourceId id) {
        var status = state.resource(id);
        return switch (status.on(node).activity()) {
            case Activity.StopFailed _ ->
                Optional.of(id + " could not be stopped; end it by hand, then: crm resource refresh " + id);
            case Activity.Active _,Activity.Failing _ -> Optional.of(id + " still runs" + whyKept(state, id));
            case Activity.Unknown _ -> Optional.of(id + " may still run" + whyKept(state, id))
                    .filter(_ -> status.owners().stream().anyMatch(owner -> owner.node().equals(node)));
            case Activity.Inactive _ -> Optional.empty();
        };
    }

    private static String whyKept(ClusterState state, ResourceId id) {
        if (state.configuration().primitive(id).isPresent()) {
            return "";
        }
        var options = ClusterOptions.of(state.configuration());
        if (!options.removed().stopResources()) {
            return ": it is deleted, and stop-removed-resources is false";
        }
        return options.membership().maintenance() ? ": it is deleted, and the cluster is in maintenance" : "";
    }

    private static String withoutResources(ClusterState state, NodeName node) {
        var progress = state.progress();
        return progress.transition().on(node).stream().anyMatch(action -> !progress.hasEnded(action))
                ? "some of its actions have not ended"
                : "the other nodes still need its vote";
    }
}
