package org.quorate.simulation.invariants;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.world.Harm;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.Promise;
import org.quorate.state.work.ActionId;

/**
 * No service is paused, stopped or killed unless it failed, the operator asked for it, a takeover may have
 * begun, or its {@link Promise} has run out.
 */
public final class HealthyIsLeftAlone implements Invariant {

    /**
     * The longest lease of any run, and the time of a quick action. One that began so shortly before the end
     * of the lease may be unreported.
     */
    private static final long LEASE = 700_000_000L;

    /** When an ordered action last began or ended on each node. */
    private final Map<NodeName, Long> acted = new HashMap<>();
    /** Actions that began and have no end. A daemon's death leaves one so, until a probe has looked. */
    private final Set<Map.Entry<NodeName, String>> unfinished = new HashSet<>();

    @Override
    public void begins(Machine machine, ActionId action, AgentCall call) {
        var world = machine.world();
        var resource = new ResourceId(call.resource());
        if (call.action() != AgentAction.MONITOR) {
            unfinished.add(Map.entry(machine.name(), call.resource()));
            acted.put(machine.name(), world.agenda().now());
        }
        boolean takesDown = call.action() == AgentAction.STOP || call.action() == AgentAction.DEMOTE;
        if (takesDown && world.cib().services().contains(resource) && machine.services().isHealthy(resource)
                && world.agenda().now() > Scenario.BOOT) {
            require(world.excuses().mayMove(), () -> "the DC orders " + call.action().word() + " " + resource
                    + " on " + machine + ", though nothing has failed, was asked for or was taken over");
        }
    }

    @Override
    public void ended(Machine machine, String operation, String resource, AgentOutcome outcome) {
        unfinished.remove(Map.entry(machine.name(), resource));
        if (operation.equals("monitor_0")) {
            machine.promises().probed(new ResourceId(resource));
        }
        if (!operation.startsWith("monitor")) {
            acted.put(machine.name(), machine.world().agenda().now());
        }
    }

    @Override
    public void harms(Machine machine, ResourceId resource, Harm harm) {
        var excuses = machine.world().excuses();
        if (harm == Harm.STOP_CUT || harm == Harm.RESET || excuses.isBroken(machine, resource)
                || excuses.isGivenAway(machine, resource) || machine.isShuttingDown()) {
            return;
        }
        var promises = machine.promises();
        boolean wasBusy = acted.getOrDefault(machine.name(), Long.MIN_VALUE) >= promises.leaseEnd(resource)
                - LEASE
                || machine.services().isChanging(resource)
                || unfinished.contains(Map.entry(machine.name(), resource.value()));
        require(promises.isOver(resource, harm == Harm.PAUSED || wasBusy ? Promise::runs : Promise::lives),
                () -> "the healthy " + resource + " is " + harm + " on " + machine + "; "
                        + promises.describe(resource));
    }
}
