package org.quorate.simulation.exhaustive;

import java.util.ArrayList;
import java.util.List;
import org.quorate.agent.AgentAction;
import org.quorate.agent.ExitCode;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.state.work.ActionId;

/**
 * The state of a machine that survives its daemon.
 *
 * @param agents the running promotions and demotions
 * @param orders the guardian's orders, on the machine's clock
 * @param isClosed whether the guardian has closed the resource, and the daemon has not dealt with that
 */
record MachineState(Service service, List<Agent> agents, GuardOrders orders, boolean isClosed) {

    /** The state of the resource. */
    enum Service {
        INACTIVE,
        /** The resource is frozen. It would be OWNED after a thaw. */
        PAUSED,
        /** The resource runs in a role that other nodes may have too. */
        SHARED,
        /** The resource has the role that must be exclusive: started or promoted. */
        OWNED
    }

    /** A running agent, and the life of the daemon that started it. */
    record Agent(ActionId action, AgentAction does, int life) {

        @Override
        public String toString() {
            return does.word() + " " + action;
        }
    }

    static final MachineState BARE = new MachineState(Service.INACTIVE, List.of(), GuardOrders.NONE, false);

    MachineState {
        agents = List.copyOf(agents);
    }

    MachineState with(Service next) {
        return new MachineState(next, agents, orders, isClosed);
    }

    MachineState with(List<Agent> others) {
        return new MachineState(service, others, orders, isClosed);
    }

    MachineState with(Agent begun) {
        var more = new ArrayList<>(agents);
        more.add(begun);
        return with(more);
    }

    MachineState without(ActionId ended) {
        return with(agents.stream().filter(agent -> !agent.action().equals(ended)).toList());
    }

    MachineState instructed(GuardOrders next) {
        return new MachineState(service, agents, next, isClosed);
    }

    MachineState closed() {
        return new MachineState(service, agents, orders, true);
    }

    MachineState opened() {
        return new MachineState(service, agents, orders, false);
    }

    /** The state after a pause. What is not simply started cannot be paused, and is killed. */
    MachineState paused(Instance.Owned what) {
        return what == Instance.Owned.STARTED && service != Service.INACTIVE
                ? with(Service.PAUSED)
                : killed(what);
    }

    /** The state after killing. Only a promoted device survives. */
    MachineState killed(Instance.Owned what) {
        return with(List.of()).with(
                what == Instance.Owned.PROMOTED_DEVICE && service == Service.OWNED
                        ? service
                        : Service.INACTIVE);
    }

    /** The state in which an agent finds the resource: a paused one is killed first. */
    MachineState called() {
        return service == Service.PAUSED ? with(Service.INACTIVE) : this;
    }

    /** The state after a successful action. */
    MachineState after(AgentAction action, Instance.Owned what) {
        return switch (action) {
            case START -> with(what == Instance.Owned.STARTED ? Service.OWNED : Service.SHARED);
            case PROMOTE -> service == Service.INACTIVE ? this : with(Service.OWNED);
            case DEMOTE -> service == Service.INACTIVE ? this : with(Service.SHARED);
            case STOP -> with(Service.INACTIVE);
            default -> this;
        };
    }

    /** The exit code of a monitor in this state. */
    ExitCode seen(Instance.Owned what) {
        return switch (service) {
            case INACTIVE, PAUSED -> ExitCode.NOT_RUNNING;
            case SHARED -> ExitCode.OK;
            case OWNED -> what == Instance.Owned.STARTED ? ExitCode.OK : ExitCode.PROMOTED;
        };
    }
}
