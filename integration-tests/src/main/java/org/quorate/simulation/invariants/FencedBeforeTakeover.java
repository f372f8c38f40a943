package org.quorate.simulation.invariants;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.SimulatedAgentRun;
import org.quorate.state.work.ActionId;

/**
 * A resource that needs fencing is not started or promoted elsewhere until its previous machine has lost
 * power, or has reported it stopped or demoted.
 */
public final class FencedBeforeTakeover implements Invariant {

    /** The nodes where each resource was started or promoted, and not yet seen to stop. */
    private final Map<ResourceId, SortedSet<NodeName>> holders = new TreeMap<>();
    /** The target of each resource's latest migrate_to. */
    private final Map<ResourceId, Machine> targets = new TreeMap<>();
    /** Where the last start found no software. A stop that finds none either counts as done. */
    private final Set<Map.Entry<NodeName, String>> notInstalled = new HashSet<>();

    @Override
    public void begins(Machine machine, ActionId action, AgentCall call) {
        var resource = new ResourceId(call.resource());
        var known = holders.computeIfAbsent(resource, _ -> new TreeSet<>());
        if (call.action() == AgentAction.MIGRATE_TO) {
            var target = machine.world().machine(SimulatedAgentRun.target(call));
            targets.put(resource, target);
            if (target.isPowered()) {
                known.add(target.name());
            }
        }
        if (!machine.world().isClaim(call)) {
            return;
        }
        for (var holder : known) {
            require(holder.equals(machine.name())
                    || machine.world().power().isEndedByWaiting(resource, holder)
                    || machine.world().graces().hasWatchdog(holder),
                    () -> call.action().word() + " " + resource + " on " + machine + ", and " + holder
                            + " ran it and has neither stopped it nor been powered off");
        }
        known.add(machine.name());
    }

    @Override
    public void ended(Machine machine, String operation, String resource, AgentOutcome outcome) {
        var place = Map.entry(machine.name(), resource);
        boolean isMissing = outcome.code() == ExitCode.NOT_INSTALLED;
        if (operation.equals("start_0") && isMissing) {
            notInstalled.add(place);
        } else if (operation.equals("start_0")) {
            notInstalled.remove(place);
        }
        boolean isGone = switch (operation) {
            case "stop_0" -> outcome.code() == ExitCode.OK || (isMissing && notInstalled.contains(place));
            case "migrate_to_0", "demote_0" -> outcome.code() == ExitCode.OK;
            case "monitor_0" -> outcome.code() == ExitCode.NOT_RUNNING
                    || ((outcome.code() == ExitCode.OK || outcome.code() == ExitCode.DEGRADED)
                            && machine.world().claim(new ResourceId(resource)) == Claim.PROMOTE);
            default -> false;
        };
        var known = holders.get(new ResourceId(resource));
        if (isGone && known != null) {
            known.remove(machine.name());
        }
        var target = targets.get(new ResourceId(resource));
        // The target may have booted meanwhile.
        if (operation.equals("migrate_to_0") && known != null && target != null
                && target.services().active().containsKey(new ResourceId(resource))) {
            known.add(target.name());
        }
    }

    @Override
    public void off(Machine machine) {
        holders.values().forEach(known -> known.remove(machine.name()));
    }
}
