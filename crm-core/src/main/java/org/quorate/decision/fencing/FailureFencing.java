package org.quorate.decision.fencing;

import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.decision.situation.Availability;
import org.quorate.decision.situation.FailureResponse;
import org.quorate.decision.situation.Observed;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.rules.ResourceOptions.Control;
import org.quorate.state.Activity;
import org.quorate.state.Refusals;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;

/**
 * Finds the members to fence for a failure with {@code on-fail=fence}, which is the default for a stop. A
 * member is spared if its agent never got to work, or if the cluster would lose its majority. A failed stop
 * then blocks the resource, so nobody else starts it.
 *
 * @param needs the reason for fencing, by node
 * @param spared why a node is not fenced, in words
 */
record FailureFencing(SortedMap<NodeName, Reason> needs, SortedMap<NodeName, String> spared) {

    private static final String REFUSED = "the agent refuses to work there, and the resource was not seen "
            + "running";
    private static final String MAJORITY = "the remaining nodes would have no quorum";

    /** @param others the nodes that are fenced for other reasons */
    static FailureFencing of(Situation situation, Collection<NodeName> others) {
        var result = new FailureFencing(new TreeMap<>(), new TreeMap<>());
        if (situation.options().membership().maintenance()) {
            return result;
        }
        var underWay = new HashSet<NodeName>();
        for (var action : situation.inFlight()) {
            if (action.work() instanceof Work.Fence fence) {
                underWay.add(fence.target());
            }
        }
        var going = new HashSet<>(others);
        going.addAll(underWay);
        for (var resource : situation.resources().values()) {
            var failed = result.failedNodes(situation, resource);
            // Fencing only some of them would not free the resource.
            if (!failed.isEmpty() && !keepsMajority(situation, going, failed.keySet())) {
                failed.keySet().forEach(node -> result.spared.put(node, MAJORITY));
                failed.keySet().retainAll(underWay);
            }
            going.addAll(failed.keySet());
            failed.forEach((node, reason) -> result.needs.putIfAbsent(node, reason));
        }
        result.spared.keySet().removeAll(going);
        return result;
    }

    private SortedMap<NodeName, Reason> failedNodes(Situation situation, ResourceView resource) {
        var failed = new TreeMap<NodeName, Reason>();
        if (resource.options().control() != Control.MANAGED) {
            return failed;
        }
        resource.history().on().forEach((node, observed) -> failedOperation(observed)
                .filter(key -> resource.onFail(key) == FailureResponse.FENCE)
                .filter(_ -> situation.node(node).filter(n -> n.availability() != Availability.MAINTENANCE)
                        .isPresent())
                .ifPresent(key -> {
                    if (Refusals.neverGotToWork(observed.known())) {
                        spared.putIfAbsent(node, REFUSED);
                    } else {
                        failed.put(node, Reason.of(Reason.Kind.FAILED, "operation", key, "node",
                                node.value(), "resource", resource.id().value(), "on-fail", "fence"));
                    }
                }));
        return failed;
    }

    private static Optional<String> failedOperation(Observed observed) {
        return switch (observed.activity()) {
            case Activity.Failing(_, var key) -> Optional.of(key);
            case Activity.StopFailed _ -> Optional.of("stop_0");
            case Activity.Active _,Activity.Inactive _,Activity.Unknown _ -> Optional.empty();
        };
    }

    /** A fenced node counts as gone, because it may not come back. One node of a pair can go on alone. */
    private static boolean keepsMajority(Situation situation, Collection<NodeName> going,
            Collection<NodeName> more) {
        var state = situation.state();
        var voters = state.voters().areKnown()
                ? state.voters().names()
                : new TreeSet<>(state.nodes().keySet());
        long staying = state.nodes().entrySet().stream().filter(node -> node.getValue().isMember())
                .map(node -> node.getKey())
                .filter(node -> voters.contains(node) && !going.contains(node) && !more.contains(node))
                .count();
        return Pairs.isPair(state) ? staying > 0 : 2 * staying > voters.size();
    }
}
