package org.quorate.simulation.invariants;

import java.util.HashMap;
import java.util.Map;
import org.quorate.agent.AgentCall;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.World;
import org.quorate.state.Command;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;

/**
 * Every action on an at-most-one resource was agreed by a majority, unless a pair keeps it, and every
 * action has a reason.
 */
public final class AgreedBeforeAction implements Invariant {

    private final Map<ActionId, Work> adopted = new HashMap<>();

    @Override
    public void agreed(World world, Agreed entry) {
        if (!(entry.command() instanceof Command.AdoptTransition(var transition, var _))
                || !entry.after().progress().transition().equals(transition)) {
            return;
        }
        for (var action : transition.actions()) {
            require(!action.reason().facts().isEmpty(), () -> "action " + action + " has no reason");
            adopted.put(action.id(), action.work());
        }
    }

    /** A node of a pair may look at or stop anything, and start what the newest log still has it own. */
    private static boolean isKeptInPlace(Machine machine, AgentCall call) {
        var log = machine.world().log().newest();
        return log.voters().hasPairRules() && switch (call.action()) {
            case MONITOR, STOP -> true;
            case START -> log.resource(new ResourceId(call.resource())).owners().stream()
                    .anyMatch(owner -> owner.node().equals(machine.name()));
            default -> false;
        };
    }

    @Override
    public void begins(Machine machine, ActionId action, AgentCall call) {
        if (action.transition() >= World.FIRST_PRIVATE_TRANSITION) {
            var resource = new ResourceId(call.resource());
            require(machine.world().claim(resource) == Claim.NOTHING || isKeptInPlace(machine, call),
                    () -> machine + " runs " + call.action().word() + " " + resource + " without a majority");
            return;
        }
        var work = adopted.get(action);
        require(work instanceof Work.Run run && run.node().equals(machine.name())
                && run.resource().value().equals(call.resource())
                && run.task().word().equals(call.action().word()),
                () -> machine + " runs " + call.action().word() + " " + call.resource() + " as action "
                        + action
                        + ", which is " + work);
    }
}
