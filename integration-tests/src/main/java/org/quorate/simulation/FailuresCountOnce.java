package org.quorate.simulation;

import java.util.HashMap;
import java.util.Map;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.ResourceId;
import org.quorate.state.Command;

/** No failure is counted twice: a failcount never exceeds the number of real failures. */
final class FailuresCountOnce implements Invariant {

    private final Map<String, Integer> happened = new HashMap<>();

    @Override
    public void ended(Machine machine, String operation, String resource, AgentOutcome outcome) {
        if (outcome.code() != expected(machine, operation, resource)) {
            happened.merge(machine + " " + resource + " " + operation, 1, Integer::sum);
        }
    }

    /** The exit code of an operation on a healthy resource. */
    static ExitCode expected(Machine machine, String operation, String resource) {
        return machine.world().hasRoles(new ResourceId(resource))
                && operation.equals(SimulatedCib.MONITOR_OF_PROMOTED) ? ExitCode.PROMOTED : ExitCode.OK;
    }

    @Override
    public void agreed(World world, Agreed entry) {
        if (!(entry.command() instanceof Command.ActionResult)
                && !(entry.command() instanceof Command.ActionResults)
                && !(entry.command() instanceof Command.MonitorChanged)) {
            return;
        }
        entry.after().resources().forEach((resource, status) -> status.nodes().forEach((node, known) -> known
                .failures().forEach((operation, failures) -> {
                    int most = happened.getOrDefault(node + " " + resource + " " + operation, 0);
                    require(failures.count() <= most, () -> operation + " of " + resource + " on " + node
                            + " failed " + most + " times, and " + failures.count() + " are counted");
                })));
    }
}
