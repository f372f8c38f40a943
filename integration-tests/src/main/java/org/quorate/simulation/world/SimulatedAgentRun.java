package org.quorate.simulation.world;

import java.time.Duration;
import java.util.function.Consumer;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.AgentBehaviour.AgentRunPlan;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.state.Boot;

/** One run of an agent. Its process may outlive the daemon that started it. */
public final class SimulatedAgentRun {

    private final Machine machine;
    private final AgentCall call;
    private AgentRunPlan plan;
    private final long begun;
    private final Purpose purpose;
    private final Consumer<AgentOutcome> then;
    private final Boot reached;
    private boolean over;
    private boolean effected;

    /** The reason for an agent run. */
    enum Purpose {
        /** The cluster has ordered the action. */
        ORDERED,
        /** The node is isolating itself. */
        LETTING_GO
    }

    private SimulatedAgentRun(Machine machine, AgentCall call, Purpose purpose, Consumer<AgentOutcome> then) {
        this.machine = machine;
        this.call = call;
        this.plan = machine.behaviour().next(call.action());
        this.begun = machine.world().agenda().now();
        this.purpose = purpose;
        this.then = then;
        this.reached = call.action() == AgentAction.MIGRATE_TO
                ? machine.world().machine(target(call)).currentBoot()
                : Boot.UNKNOWN;
    }

    static SimulatedAgentRun begin(Machine machine, AgentCall call, Purpose purpose,
            Consumer<AgentOutcome> then) {
        var run = new SimulatedAgentRun(machine, call, purpose, then);
        if (machine.services().isPaused(run.resource())) {
            if (!run.takesDown()) {
                machine.world().harms(machine, run.resource(), Harm.KILLED);
            }
            machine.processes().killIfPaused(run.resource());
        }
        machine.services().add(run);
        var agenda = machine.world().agenda();
        if (run.plan.effectAfter() == 0) {
            run.takeEffect();
        } else {
            agenda.in(plannedEffect(run), run::takeEffect);
        }
        long limit = call.timeout().toNanos();
        agenda.in(Math.min(run.plan.duration(), limit),
                run.plan.duration() <= limit ? run::exit : run::timeOut);
        return run;
    }

    private static long plannedEffect(SimulatedAgentRun run) {
        return Math.min(run.plan.effectAfter(), run.plan.duration());
    }

    ResourceId resource() {
        return new ResourceId(call.resource());
    }

    AgentAction action() {
        return call.action();
    }

    Duration took() {
        return Duration.ofNanos(machine.world().agenda().now() - begun);
    }

    /** Makes the run report truthfully from now on, because the fault phase is over. */
    void stopLying() {
        var honest = plan.honest(call.action());
        effected &= honest.equals(plan);
        plan = honest;
    }

    private void takeEffect() {
        if (over || effected) {
            return;
        }
        effected = true;
        switch (plan.effect()) {
            case ACTIVATE -> {
                machine.services().activate(resource());
                machine.world().trace().add(machine, () -> "ACTIVE " + resource());
            }
            case PROMOTE -> {
                machine.services().promote(resource());
                machine.world().trace().add(machine, () -> "PROMOTED " + resource());
            }
            case DEMOTE -> {
                machine.services().demote(resource());
                machine.world().trace().add(machine, () -> "demoted " + resource());
            }
            case DEACTIVATE -> {
                switch (purpose) {
                    case ORDERED -> machine.services().deactivate(resource());
                    case LETTING_GO -> machine.services().die(resource());
                }
                machine.world().trace().add(machine, () -> "inactive " + resource());
            }
            case HAND_OVER -> handOver();
            case TAKE -> {
                if (machine.services().isActive(resource())) {
                    machine.services().activate(resource());
                }
            }
            case LOOK -> machine.services().see(resource());
            case NOTHING -> {
            }
        }
    }

    /** Migrates the service, if the target was powered all the time. No agent has run there yet. */
    private void handOver() {
        var target = machine.world().machine(target(call));
        if (target.isPowered() && target.currentBoot().equals(reached)
                && machine.services().isActive(resource())) {
            machine.services().deactivate(resource());
            target.services().arrive(resource());
            machine.world().trace().add(target, () -> "ARRIVED " + resource());
            machine.world().happened(FaultEffect.HANDED_OVER);
        }
    }

    /** The target of a live migration. */
    public static NodeName target(AgentCall call) {
        return new NodeName(call.meta().getOrDefault("migrate_target", ""));
    }

    private void exit() {
        if (over) {
            return;
        }
        takeEffect();
        end();
        var code = plan.code() == ExitCode.OK ? honest() : plan.code();
        noteLie(code);
        then.accept(new AgentOutcome.Exited(code, "", ""));
    }

    private ExitCode honest() {
        boolean isActive = machine.services().isActive(resource());
        return switch (plan.effect()) {
            case LOOK -> machine.services().isPromoted(resource())
                    ? ExitCode.PROMOTED
                    : isActive ? ExitCode.OK : ExitCode.NOT_RUNNING;
            case PROMOTE, DEMOTE -> isActive ? ExitCode.OK : ExitCode.NOT_RUNNING;
            case HAND_OVER -> isActive || !effected ? ExitCode.ERROR : ExitCode.OK;
            case TAKE -> isActive ? ExitCode.OK : ExitCode.NOT_RUNNING;
            case ACTIVATE, DEACTIVATE, NOTHING -> ExitCode.OK;
        };
    }

    /** Notes a false "stopped", "unpromoted" or "not installed". The cluster has no way to detect it. */
    private void noteLie(ExitCode code) {
        boolean isPromoted = machine.services().isPromoted(resource());
        boolean denies = switch (call.action()) {
            case STOP, MIGRATE_TO -> code == ExitCode.OK;
            case START -> code == ExitCode.NOT_INSTALLED;
            case DEMOTE -> code == ExitCode.OK && isPromoted;
            case MONITOR -> code == ExitCode.NOT_RUNNING || code == ExitCode.ARGS
                    || code == ExitCode.NOT_INSTALLED || (isPromoted && isProbe()
                            && (code == ExitCode.OK || code == ExitCode.DEGRADED));
            default -> false;
        };
        if (denies && machine.services().isActive(resource())) {
            machine.services().deny(resource());
            machine.world().happened(FaultEffect.STOP_DENIED);
        }
    }

    private boolean isProbe() {
        return Invariant.operation(call).equals("monitor_0");
    }

    private void timeOut() {
        if (!over) {
            machine.world().happened(FaultEffect.AGENT_TIMED_OUT);
            end();
            then.accept(new AgentOutcome.TimedOut(call.timeout(), ""));
        }
    }

    /** Cancels the run at the daemon's request. The daemon receives the outcome. */
    void cancel() {
        if (!over) {
            noteCut();
            end();
            then.accept(new AgentOutcome.CouldNotRun("cancelled"));
        }
    }

    /** Kills the agent by a decision of the daemon or the guardian. */
    void cutShort() {
        if (!over) {
            noteCut();
            kill();
        }
    }

    private void noteCut() {
        if (takesDown()) {
            machine.world().harms(machine, resource(), Harm.STOP_CUT);
        }
    }

    private boolean takesDown() {
        return call.action() == AgentAction.STOP || call.action() == AgentAction.DEMOTE;
    }

    /** Kills the agent from outside. If its daemon is still alive, it sees the agent end with a signal. */
    void kill() {
        if (!over) {
            end();
            then.accept(new AgentOutcome.Exited(ExitCode.ERROR, "killed", ""));
        }
    }

    private void end() {
        over = true;
        machine.services().remove(this);
    }
}
