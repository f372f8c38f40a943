package org.quorate.simulation.world;

import java.util.List;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.witness.Duty;

/** A property that must always hold. Each has its own class and aborts the run with a {@link Violation}. */
public interface Invariant {

    /** Called after every event, if {@link #checksAfterStep}. */
    default void afterStep(World world) {}

    /** Whether this invariant overrides {@link #afterStep}. If not, the call is skipped to save time. */
    default boolean checksAfterStep() {
        try {
            return !getClass().getDeclaredMethod("afterStep", World.class).isDefault();
        } catch (NoSuchMethodException none) {
            return false;
        }
    }

    /** Called when the first machine applies an entry. */
    default void agreed(World world, Agreed entry) {}

    /** Called when a further machine applies an entry. */
    default void applied(Machine machine, Agreed first, ClusterState after) {}

    /** Called when a daemon decides to run an action. It may stand still before the action begins. */
    default void decides(Machine machine, ActionId action) {}

    /** Called before a daemon runs a probe or an action that may change a resource. */
    default void begins(Machine machine, ActionId action, AgentCall call) {}

    /** Called when a daemon receives an agent's result. */
    default void ended(Machine machine, String operation, String resource, AgentOutcome outcome) {}

    /** Called before a node harms a running or frozen service without an order. */
    default void harms(Machine machine, ResourceId resource, Harm harm) {}

    /** Called before a frozen service wakes. */
    default void thaws(Machine machine, ResourceId resource) {}

    /** Called before one node of a pair asks a device to turn the other off. */
    default void shoots(Machine machine, Machine target) {}

    /** A fence device was asked for a machine's power, and that is off. */
    default void foundOff(Machine machine) {}

    /** Called before the watchdog resets a machine that has submitted to the witness. */
    default void starves(Machine machine, Duty duty) {}

    /** Called when a machine loses power. */
    default void off(Machine machine) {}

    /** Called after the faults have ended and the cluster has had time to recover. */
    default void atRest(World world) {}

    /** A committed entry, with the states before and after it. */
    record Agreed(long index, Entry.Ordered entry, ClusterState before, ClusterState after) {

        public Command command() {
            return entry.command();
        }

        /** The actions that this entry has adopted, without those that it carries over. */
        public List<Action> newActions() {
            var transition = after.progress().transition();
            return transition.id() == before.progress().transition().id()
                    ? List.of()
                    : transition.actions().stream()
                            .filter(action -> action.id().transition() == transition.id()).toList();
        }
    }

    /** The operation key, such as {@code start_0} or {@code monitor_1000}. */
    static String operation(AgentCall call) {
        var interval = call.action() == AgentAction.MONITOR ? call.meta().getOrDefault("interval", "0") : "0";
        return call.action().word() + "_" + interval;
    }

    default void require(boolean holds, java.util.function.Supplier<String> otherwise) {
        if (!holds) {
            throw new Violation(getClass().getSimpleName(), otherwise.get());
        }
    }
}
