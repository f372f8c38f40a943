package org.quorate.state.apply;

import java.time.Duration;
import java.util.TreeMap;
import org.quorate.state.Activity;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Failures;
import org.quorate.state.NodeStatus;
import org.quorate.state.OpRecord;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.work.ActionId;

/** Applies an operator's change of a fail count. It changes counts only, and reports no new failure. */
final class Failcounts {

    private Failcounts() {}

    static Applied set(ClusterState state, Command.SetFailcount set) {
        var where = "resource " + set.resource();
        if (state.configuration().resource(set.resource()).isEmpty()) {
            return Applied.refused(state, where, "is not configured");
        }
        var node = state.nodes().get(set.node());
        if (node == null || !node.isMember() || node.traits().kind() == NodeStatus.Kind.ARBITER) {
            return Applied.refused(state, "node " + set.node(),
                    "is offline or an arbiter, so it has no fail counts");
        }
        var after = state;
        for (var id : state.configuration().primitivesNamedBy(set.resource())) {
            var known = after.resource(id).on(set.node());
            if (known.activity() instanceof Activity.Failing
                    || known.activity() instanceof Activity.StopFailed) {
                return Applied.refused(state, where,
                        "has not recovered on " + set.node() + "; type: crm resource cleanup "
                                + set.resource());
            }
            after = after.with(id, after.resource(id).with(set.node(), counted(known, set)));
        }
        return Applied.relevant(after);
    }

    /** The first selected operation that has failed gets the whole count; the others lose theirs. */
    private static ResourceOnNode counted(ResourceOnNode known, Command.SetFailcount set) {
        var selected = known.failures().keySet().stream().filter(key -> set.operation().isEmpty()
                || key.equals(set.operation()) || key.startsWith(set.operation() + "_")).toList();
        var failures = new TreeMap<>(known.failures());
        selected.forEach(failures::remove);
        if (set.count() > 0) {
            var key = selected.isEmpty() ? Failures.MANUAL : selected.getFirst();
            var real = key.equals(Failures.MANUAL) ? null : known.failures().get(key);
            failures.put(key, new Failures(set.count(), real != null
                    ? real.last()
                    : new OpRecord(new ActionId(0, 0), 1, OpRecord.Status.DONE, set.at(), Duration.ZERO,
                            "set with crm resource failcount", "")));
        }
        return known.withFailures(failures);
    }
}
