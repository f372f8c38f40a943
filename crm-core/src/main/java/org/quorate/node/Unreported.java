package org.quorate.node;

import java.util.TreeMap;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.IsolationPlan;
import org.quorate.rules.ClusterOptions;
import org.quorate.state.Guard;
import org.quorate.state.ownership.Maintenance;

/**
 * Stops what was deleted before the log learnt that it runs here. The DC probes a deleted resource only on
 * its owners, and neither a stopgap nor a plain clone makes a node one.
 */
final class Unreported {

    private Unreported() {}

    /** @param before the state before this step, which may still have the definitions */
    static void stopDeleted(NodeStep step, LocalState before) {
        if (!(step.state.phase() instanceof LocalState.Phase.In)) {
            return;
        }
        var deleted = new TreeMap<ResourceId, Hold>();
        step.holds().all().forEach((id, hold) -> {
            if (hold.isHeldOver() && hold.guard() == Guard.KEEP && hold.stage() == Hold.Stage.RUNNING
                    && isOverlooked(step, id)) {
                deleted.put(id, hold);
            }
        });
        if (deleted.isEmpty() || Maintenance.covers(step.cluster(), step.self())
                || !ClusterOptions.of(step.cluster().configuration()).removed().stopResources()) {
            return;
        }
        step.say("isolating resources=" + deleted.keySet() + " why=\"they are deleted\"");
        HoldEffects.stop(step, deleted.keySet(), IsolationPlan.Extent.EVERYTHING,
                before.stopgap().map(Stopgap::local).orElse(before));
    }

    private static boolean isOverlooked(NodeStep step, ResourceId id) {
        var cluster = step.cluster();
        return cluster.configuration().primitive(id).isEmpty()
                && cluster.resource(id).owners().stream().noneMatch(owner -> owner.node().equals(step.self()))
                && cluster.progress().transition().with(id).stream()
                        .filter(action -> action.work().runsOn().equals(step.self()))
                        .allMatch(cluster.progress()::hasEnded);
    }
}
