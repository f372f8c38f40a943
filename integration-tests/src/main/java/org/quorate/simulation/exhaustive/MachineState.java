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
 * @param original the machine of which this one is a copy
 */
record MachineState(Service service, List<Agent> agents, GuardOrders orders, boolean isClosed,
        Original original) {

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

    /**
     * A machine that was copied, and has been cut off since.
     *
     * @param ownsUntil when its guardian ends the resource there
     */
    record Original(boolean exists, boolean owns, long ownsUntil) {

        static final Original NONE = new Original(false, false, 0);
    }

    /** A running agent, and the life of the daemon that started it. */
    record Agent(ActionId action, AgentAction does, int life) {

        @Override
        public String toString() {
            return does.word() + " " + action;
        }
    }

    static final MachineState BARE = new MachineState(Service.INACTIVE, List.of(), GuardOrders.NONE, false,
            Original.NONE);

    MachineState {
        agents = List.copyOf(agents);
    }

    MachineState with(Service next) {
        return new MachineState(next, agents, orders, isClosed, original);
    }

    MachineState with(List<Agent> others) {
        return new MachineState(service, others, orders, isClosed, original);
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
        return new MachineState(service, agents, next, isClosed, original);
    }

    /** A copy that has just booted. It knows nothing of what this machine runs. */
    MachineState copied() {
        long until = orders.holds().values().stream().mapToLong(hold -> hold.guardianAt(orders.base())).max()
                .orElseThrow();
        return new MachineState(Service.INACTIVE, List.of(), GuardOrders.NONE, false,
                new Original(true, service == Service.OWNED, until));
    }

    /** The state once the original's guardian has met its deadlines up to that time. */
    MachineState withOriginalAt(long time) {
        return original.owns() && original.ownsUntil() <= time
                ? new MachineState(service, agents, orders, isClosed, new Original(true, false, 0))
                : this;
    }

    MachineState closed() {
        return new MachineState(service, agents, orders, true, original);
    }

    MachineState opened() {
        return new MachineState(service, agents, orders, false, original);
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
