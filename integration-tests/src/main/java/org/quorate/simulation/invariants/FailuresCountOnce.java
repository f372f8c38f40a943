package org.quorate.simulation.invariants;

import java.util.HashMap;
import java.util.Map;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.Resource;
import org.quorate.model.Role;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.world.Excuses;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.World;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/** No failure is counted twice: a failcount never exceeds the number of real failures. */
public final class FailuresCountOnce implements Invariant {

    private final Map<String, Integer> happened = new HashMap<>();

    @Override
    public void ended(Machine machine, String operation, String resource, AgentOutcome outcome) {
        if (outcome.code() != Excuses.expected(machine, operation, resource)) {
            happened.merge(machine + " " + resource + " " + operation, 1, Integer::sum);
        }
    }

    @Override
    public void agreed(World world, Agreed entry) {
        if (!(entry.command() instanceof Command.ActionResult)
                && !(entry.command() instanceof Command.ActionResults)
                && !(entry.command() instanceof Command.MonitorChanged)) {
            return;
        }
        if (entry.command() instanceof Command.MonitorChanged changed
                && isMistakenByFirstRelease(entry.before(), changed)) {
            happened.merge(changed.node() + " " + changed.resource() + " " + changed.operation(), 1,
                    Integer::sum);
        }
        entry.after().resources().forEach((resource, status) -> status.nodes().forEach((node, known) -> known
                .failures().forEach((operation, failures) -> {
                    int most = happened.getOrDefault(node + " " + resource + " " + operation, 0);
                    require(failures.count() <= most, () -> operation + " of " + resource + " on " + node
                            + " failed " + most + " times, and " + failures.count() + " are counted");
                })));
    }

    /**
     * Whether a promoted instance has recovered from a failure that came between a refresh and its probe.
     * Version 0.1 has lost the role by then, and counts the recovery. So must a cluster without graces.
     */
    private static boolean isMistakenByFirstRelease(ClusterState before, Command.MonitorChanged changed) {
        return !before.hasGraces() && changed.operation().equals(SimulatedCib.MONITOR_OF_PROMOTED)
                && changed.result().exit() == ExitCode.PROMOTED.number()
                && before.configuration().cloneOf(changed.resource()).filter(Resource.Clone::isPromotable)
                        .isPresent()
                && before.resource(changed.resource()).on(changed.node()).activity()
                        .equals(new Activity.Failing(Role.STARTED, changed.operation()));
    }
}
