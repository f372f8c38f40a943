package org.quorate.state.ownership;

import java.time.Duration;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.RuleChange;

/**
 * The time that a node has beyond the isolation budget, because its guardian needs longer to take all its
 * resources down (docs/design/enforcing.md). It lengthens the terms of each resource there that has a
 * deadline.
 */
public final class Allowances {

    public static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Duration STEP = Duration.ofMillis(100);
    private static final NodeTime ALLOWANCE = new NodeTime("#allowance", LONGEST, RuleChange.ALLOWANCES);

    private Allowances() {}

    public static Duration of(ClusterState state, NodeName node) {
        return ALLOWANCE.of(state, node);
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
        return Optional.of(wanted)
                .filter(_ -> isUnsuitable && !wanted.equals(present) && ALLOWANCE.isPossible(state));
    }

    public static Applied asked(ClusterState state, Command.AllowanceAsked asked) {
        return ALLOWANCE.set(state, asked.node(), asked.incarnation(), asked.length());
    }
}
