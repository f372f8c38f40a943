package org.quorate.simulation.exhaustive;

import java.util.ArrayList;
import java.util.List;
import org.quorate.agent.AgentAction;
import org.quorate.agent.ExitCode;
import org.quorate.node.NodeEffect.GuardUntil;
import org.quorate.state.ActionId;

/**
 * What is on a machine outside the daemon, and outlives it.
 *
 * @param agents those that promote or demote, and have not ended
 * @param guard the guardian's deadline, by the clock of the machine
 * @param guardedBy the life that it answers for
 */
record Ground(Service service, List<Agent> agents, long guard, int guardedBy) {

    /** What has become of the resource. */
    enum Service {
        INACTIVE,
        /** It runs, and may run elsewhere too. */
        SHARED,
        /** It runs, or is promoted, and must nowhere else. */
        OWNED
    }

    /** An agent that is on its way, begun by that life of the daemon. */
    record Agent(ActionId action, AgentAction does, int life) {

        @Override
        public String toString() {
            return does.word() + " " + action;
        }
    }

    static final Ground BARE = new Ground(Service.INACTIVE, List.of(), GuardUntil.NOTHING, 0);

    Ground {
        agents = List.copyOf(agents);
    }

    Ground with(Service next) {
        return new Ground(next, agents, guard, guardedBy);
    }

    Ground with(List<Agent> others) {
        return new Ground(service, others, guard, guardedBy);
    }

    Ground with(Agent begun) {
        var more = new ArrayList<>(agents);
        more.add(begun);
        return with(more);
    }

    Ground without(ActionId ended) {
        return with(agents.stream().filter(agent -> !agent.action().equals(ended)).toList());
    }

    Ground guardedUntil(long bootNanos, int life) {
        return new Ground(service, agents, bootNanos, life);
    }

    /** The guardian has killed what it knows of: that ends all but a device that is promoted. */
    Ground killed(Instance.Owned what) {
        return what == Instance.Owned.PROMOTED_DEVICE && service == Service.OWNED
                ? BARE.with(Service.OWNED)
                : BARE;
    }

    /** What an agent does that does what it says. */
    Ground after(AgentAction action, Instance.Owned what) {
        return switch (action) {
            case START -> with(what == Instance.Owned.STARTED ? Service.OWNED : Service.SHARED);
            case PROMOTE -> service == Service.INACTIVE ? this : with(Service.OWNED);
            case DEMOTE -> service == Service.INACTIVE ? this : with(Service.SHARED);
            case STOP -> with(Service.INACTIVE);
            default -> this;
        };
    }

    /** What a monitor says. */
    ExitCode seen(Instance.Owned what) {
        return switch (service) {
            case INACTIVE -> ExitCode.NOT_RUNNING;
            case SHARED -> ExitCode.OK;
            case OWNED -> what == Instance.Owned.STARTED ? ExitCode.OK : ExitCode.PROMOTED;
        };
    }
}
