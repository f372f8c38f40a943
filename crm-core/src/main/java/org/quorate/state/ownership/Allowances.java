package org.quorate.state.ownership;

import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.state.Applied;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/**
 * The time that a node has beyond the isolation budget, because its guardian needs longer to take all its
 * resources down (docs/design/enforcing.md). It lengthens the terms of each resource there that has a
 * deadline.
 */
public final class Allowances {

    public static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Duration STEP = Duration.ofMillis(100);
    /** Kept in whole milliseconds among the node's private attributes, so that it ends as they do. */
    private static final String ATTRIBUTE = Attributes.privately("#allowance");

    private Allowances() {}

    public static Duration of(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        var text = status == null ? "" : status.attributes().getOrDefault(ATTRIBUTE, "");
        return text.matches("\\d{1,5}") ? Duration.ofMillis(Long.parseLong(text)) : Duration.ZERO;
    }

    /** Whether the state has one. An earlier release would compute other terms from it. */
    public static boolean areInUse(ClusterState state) {
        return state.nodes().keySet().stream().anyMatch(node -> of(state, node).isPositive());
    }

    /**
     * The allowance that a node should ask for; empty if it has a suitable one, or can get none. It asks for
     * a quarter more than it needs, and gives it back only when half would do, so that it asks rarely.
     *
     * @param takes how long its guardian expects to need
     */
    public static Optional<Duration> toAskFor(ClusterState state, NodeName node, Duration takes) {
        var budget = Owners.timings(state.configuration()).isolationBudget();
        var present = of(state, node);
        long steps = Math.ceilDiv(takes.plus(takes.dividedBy(4)).minus(budget).toNanos(), STEP.toNanos());
        var wanted = STEP.multipliedBy(Math.clamp(steps, 0, LONGEST.dividedBy(STEP)));
        boolean isUnsuitable = takes.compareTo(budget.plus(present)) > 0
                || wanted.compareTo(present.dividedBy(2)) < 0;
        return Optional.of(wanted).filter(_ -> isUnsuitable && !wanted.equals(present) && arePossible(state));
    }

    private static boolean arePossible(ClusterState state) {
        return state.hasGraces() && FeatureLevel.of(state) >= FeatureLevel.ALLOWANCES;
    }

    public static Applied asked(ClusterState state, Command.AllowanceAsked asked) {
        var node = state.nodes().get(asked.node());
        if (!arePossible(state) || node == null || !node.isMember()
                || !node.incarnation().equals(asked.incarnation())) {
            return Applied.duplicate(state);
        }
        long millis = Math.clamp(asked.length().toMillis(), 0, LONGEST.toMillis());
        var attributes = new TreeMap<>(node.attributes());
        attributes.compute(ATTRIBUTE, (_, _) -> millis == 0 ? null : Long.toString(millis));
        return Applied.noted(state.with(asked.node(), node.withAttributes(attributes)));
    }
}
