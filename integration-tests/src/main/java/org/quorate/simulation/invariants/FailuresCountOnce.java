package org.quorate.simulation.invariants;

import java.util.HashMap;
import java.util.Map;
import org.quorate.agent.AgentOutcome;
import org.quorate.simulation.world.Excuses;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.World;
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
        entry.after().resources().forEach((resource, status) -> status.nodes().forEach((node, known) -> known
                .failures().forEach((operation, failures) -> {
                    int most = happened.getOrDefault(node + " " + resource + " " + operation, 0);
                    require(failures.count() <= most, () -> operation + " of " + resource + " on " + node
                            + " failed " + most + " times, and " + failures.count() + " are counted");
                })));
    }
}
