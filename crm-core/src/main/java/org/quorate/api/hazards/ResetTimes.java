package org.quorate.api.hazards;

import java.util.Optional;
import org.quorate.membership.Timings;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.ownership.Owners;

/** Checks that watchdogs reset their nodes before other nodes take over, in a cluster without graces. */
public final class ResetTimes {

    private ResetTimes() {}

    /**
     * Reports a watchdog that is too slow for failure-detection. It would reset a machine that still holds
     * its lease.
     */
    public static Optional<Problem> problem(ClusterState state, Configuration after) {
        var times = Owners.timings(after);
        return state.nodes().entrySet().stream()
                .filter(node -> !state.hasGraces() && relies(node.getValue())
                        && !times.suitsReset(node.getValue().traits().resetTakes()))
                .findFirst().map(node -> {
                    var takes = node.getValue().traits().resetTakes();
                    return new Problem("property failure-detection", "must be no lower than "
                            + Timings.leastFor(takes).toMillis() + " ms, not "
                            + times.failureDetection().toMillis()
                            + " ms: the watchdog on which " + node.getKey() + " relies may take "
                            + takes.toMillis() + " ms to reset it; or set 'watchdog = none' in its"
                            + " quorated.conf, and restart its daemon");
                });
    }

    private static boolean relies(NodeStatus node) {
        return node.isMember() && node.traits().isolation() == Isolation.WATCHDOG;
    }
}
