package org.quorate.decision.rehearsal;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.cib.Cib;
import org.quorate.decision.Blocked;
import org.quorate.decision.Explain;
import org.quorate.decision.Scheduler;
import org.quorate.decision.fencing.Unclean;
import org.quorate.decision.placement.Placement;
import org.quorate.decision.plan.Planner;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.Situation;
import org.quorate.model.Role;
import org.quorate.policy.play.ClusterSummary;
import org.quorate.policy.play.ClusterSummary.NodeState;
import org.quorate.policy.play.ClusterSummary.Shown;
import org.quorate.policy.play.Simulation;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Reason;

/** Presents a rehearsal in the form that the simulation of a file has. */
public final class RehearsedSimulation {

    private RehearsedSimulation() {}

    /**
     * What the rehearsal has come to.
     *
     * @param cib the state at the end, as a CIB
     */
    public record Ending(Rehearsal rehearsal, List<String> warnings, boolean lacksQuorum, Cib cib) {}

    public static Simulation of(ClusterState before, Ending ending) {
        var rehearsal = ending.rehearsal();
        var after = summary(rehearsal.state(), rehearsal.now());
        var decision = Scheduler.schedule(rehearsal.state(), rehearsal.now());
        var absent = new TreeMap<String, List<Reason>>();
        var warnings = new ArrayList<>(ending.warnings());
        for (var placement : decision.placements()) {
            if (!after.resources().containsKey(placement.resource().value())) {
                absent.put(placement.resource().value(), ending.lacksQuorum()
                        && !(placement.choice() instanceof Placement.Choice.Nowhere(var why)
                                && why.stream().anyMatch(one -> one.kind() == Reason.Kind.TARGET_ROLE))
                                        ? List.of(Minority.NO_QUORUM)
                                        : placement.choice().reasons());
            }
        }
        for (var blocked : ending.lacksQuorum() ? List.<Blocked>of() : decision.blocked()) {
            absent.put(blocked.resource().value(), blocked.reasons());
            blocked.reasons().stream().filter(reason -> reason.kind() == Reason.Kind.FENCING)
                    .forEach(reason -> warnings.add(blocked.resource() + " is not "
                            + "recovered: " + Explain.text(reason)
                            + Explain.remedy(reason, blocked.resource()).map(way -> "; " + way).orElse("")));
        }
        return new Simulation(RehearsedPlan.of(before, rehearsal, warnings),
                Planner.plan(rehearsal.state(), rehearsal.now()).cluster(), summary(before, rehearsal.now()),
                after,
                ending.cib(), absent);
    }

    /** Where everything runs in a state. */
    public static ClusterSummary summary(ClusterState state, Instant now) {
        var resources = new TreeMap<String, SortedMap<String, Shown>>();
        var failed = new TreeSet<String>();
        state.resources().forEach((id, status) -> status.nodes().forEach((node, known) -> {
            var role = RehearsedPlan.role(state, id, node);
            if (role != Role.STOPPED) {
                resources.computeIfAbsent(id.value(), _ -> new TreeMap<>()).put(node.value(),
                        Shown.valueOf(role.name()));
            }
            if (known.activity().mayRun() && !(known.activity() instanceof Activity.Active)) {
                failed.add(id.value());
            }
        }));
        var unclean = Unclean.nodes(state, now);
        var nodes = new TreeMap<String, NodeState>();
        Situation.of(state, now).nodes().forEach((name, node) -> nodes.put(name.value(),
                unclean.contains(name) ? NodeState.UNCLEAN_OFFLINE : stateOf(node)));
        return new ClusterSummary(resources, nodes, failed);
    }

    private static NodeState stateOf(NodeView node) {
        return switch (node.availability()) {
            case STANDBY -> NodeState.STANDBY;
            case MAINTENANCE -> NodeState.MAINTENANCE;
            default -> node.isMember() ? NodeState.ONLINE : NodeState.OFFLINE;
        };
    }
}
