package org.quorate.simulation.world;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.dc.DcEvent;
import org.quorate.decision.StopgapPlan;
import org.quorate.decision.fencing.FenceOrders;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.model.ResourceId;
import org.quorate.node.JoinConditions;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.scenario.WitnessKind;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;

/** Performs the effects that the pure code requests, like the daemon's {@code Effects}. */
final class SimulatedEffects {

    private static final long LIMIT = 30_000_000_000L;
    private static final long BRIEF_LIMIT = 3_000_000_000L;
    private static final long LOOK_EVERY = 10_000_000L;
    private static final long DECIDING = 5_000_000L;

    private final SimulatedDaemon daemon;
    private final Machine machine;
    private final Executor executor;
    private final SimulatedPromotionScores scores;
    private final Map<Long, ActionId> questions = new HashMap<>();
    private final SimulatedIsolator isolator;
    private GuardOrders orders = GuardOrders.NONE;

    SimulatedEffects(SimulatedDaemon daemon) {
        this.daemon = daemon;
        this.machine = daemon.machine();
        this.executor = new Executor(machine, daemon.life(),
                resource -> daemon.offer(machine.world().seams().closed(resource)));
        this.isolator = new SimulatedIsolator(daemon, executor);
        this.scores = new SimulatedPromotionScores(daemon);
    }

    void propose(long number, Command command) {
        daemon.submit(machine.world().seams().proposed(daemon, command), limit(command),
                answer -> daemon.loops().offer(new DcEvent.ProposalEnded(number,
                        answer instanceof Answer.Agreed agreed
                                && !(agreed.outcome() instanceof Outcome.Refused)
                                        ? DcEvent.Answer.TOOK_EFFECT
                                        : DcEvent.Answer.CAME_TO_NOTHING)));
    }

    void perform(NodeEffect effect) {
        switch (effect) {
            case NodeEffect.RunAction(var action, var call) -> begin(action, call);
            case NodeEffect.KillAction(var action) -> executor.cancel(action);
            case NodeEffect.RunFence(var action, var fence) -> fence(action, fence);
            case NodeEffect.AskPower ask -> machine.world().powerSwitch().askPower(ask.question(),
                    () -> daemon.life().run(() -> daemon.loops().offer(new NodeEvent.FoundOff(ask))));
            case NodeEffect.StartMonitor(var ticket, var call, var interval) ->
                executor.watch(ticket, call, interval, (outcome, took) -> {
                    machine.world().ended(machine, call, outcome);
                    scores.ended(call, outcome,
                            () -> daemon.loops().offer(new NodeEvent.MonitorReported(ticket, outcome, took)));
                });
            case NodeEffect.CancelMonitor(var ticket) -> executor.unwatch(ticket);
            case NodeEffect.Submit submit when submit.command() instanceof Command.NodeJoined ->
                submitWhenAllowed(submit, machine.clock().boot() + JoinConditions.LIMIT.toNanos());
            case NodeEffect.Submit submit -> submit(submit);
            case NodeEffect.Ask(var action, var question) -> {
                machine.world().happened(FaultEffect.TAKEOVER_WAITED);
                questions.put(question.id(), action);
                daemon.heartbeats().post(
                        new HeartbeatEvent.Asked(machine.world().seams().asked(daemon, question)));
            }
            case NodeEffect.Withdraw(var question) -> {
                questions.remove(question);
                daemon.heartbeats().post(new HeartbeatEvent.Withdrawn(question));
            }
            case NodeEffect.TakeIncarnation(var incarnation) -> {
                machine.promises().incarnationEnded();
                daemon.heartbeats().post(new HeartbeatEvent.IncarnationTaken(incarnation));
            }
            case NodeEffect.Instruct(var next) -> {
                orders = next;
                machine.guardian().instruct(next);
                executor.lookForClosed();
            }
            case NodeEffect.Isolate(var chains, var deadline) ->
                chains.forEach(chain -> isolator.isolate(chain, deadline));
            case NodeEffect.Postpone(var resource, var deadline) -> isolator.postpone(resource, deadline);
            case NodeEffect.Pause(var resource) -> isolator.pause(resource);
            case NodeEffect.Resume(var starts) ->
                starts.forEach(start -> isolator.resume(start, this::isTooLate));
            case NodeEffect.Kill(var resource) -> isolator.kill(resource);
            case NodeEffect.Examine(var basedOn, var resources) -> isolator.examine(basedOn, resources);
            case NodeEffect.Decide(var question) -> {
                var plan = StopgapPlan.of(question, machine.clock().wall());
                daemon.life().in(DECIDING, () -> daemon.loops().offer(new NodeEvent.Decided(plan)));
            }
            case NodeEffect.Announce(var resource) ->
                machine.world().trace().add(machine, () -> "announces " + resource);
            case NodeEffect.Exit(var why) -> machine.exit(why);
            case NodeEffect.Say(var line) -> machine.world().trace().add(machine, () -> line);
            case NodeEffect.WakeAt _ ->
                throw new IllegalStateException("done by the loop");
        }
    }

    private void begin(ActionId action, AgentCall call) {
        if (stoodStill(call)) {
            refuse(action, call);
            return;
        }
        if (machine.world().isClaim(call)) {
            daemon.loops().stopIfMeantTo();
        }
        if (daemon.life().isStopped()) {
            daemon.life().run(() -> run(action, call));
        } else {
            run(action, call);
        }
    }

    private void refuse(ActionId action, AgentCall call) {
        daemon.loops().offer(new NodeEvent.Closed(new ResourceId(call.resource())));
        daemon.loops().offer(new NodeEvent.ActionEnded(action, Executor.STRUCK, Duration.ZERO));
    }

    /** A process that finds its resource closed exits before the agent runs, so the judges hear nothing. */
    private void run(ActionId action, AgentCall call) {
        if (call.action().activates() && !machine.world().seams().startsWhatIsClosed()
                && machine.guardian().closings().isStruck(new ResourceId(call.resource()))) {
            refuse(action, call);
            return;
        }
        machine.world().begins(machine, action, call);
        executor.run(action, call, SimulatedAgentRun.Purpose.ORDERED, (outcome, took) -> {
            machine.world().ended(machine, call, outcome);
            isolator.ended(call, outcome);
            scores.ended(call, outcome,
                    () -> daemon.loops().offer(new NodeEvent.ActionEnded(action, outcome, took)));
        });
    }

    private void fence(ActionId action, Work.Fence fence) {
        var world = machine.world();
        long asked = world.agenda().now();
        Consumer<AgentOutcome> told = outcome -> daemon.life().run(() -> daemon.loops().offer(
                new NodeEvent.ActionEnded(action, outcome, Duration.ofNanos(world.agenda().now() - asked))));
        if (WitnessKind.among(List.of(fence.device())).isEmpty()) {
            if (FenceOrders.of(daemon.state(), fence, daemon.wall()).filter(world.powerSwitch()::lacksProof)
                    .isPresent()) {
                daemon.life().in(LOOK_EVERY,
                        () -> told.accept(new AgentOutcome.Exited(ExitCode.ERROR, "never called on", "")));
                return;
            }
            world.powerSwitch().reboot(fence.device(), world.machine(fence.target()), fence.timeout(), told);
            return;
        }
        WitnessOrder.of(daemon.state(), fence).ifPresentOrElse(
                order -> daemon.witness().fence(order, outcome -> told.accept(outcome.toAgentOutcome())),
                () -> told.accept(new AgentOutcome.CouldNotRun("not submitted")));
    }

    /** Mirrors the daemon's {@code JoinGate}. */
    private void submitWhenAllowed(NodeEffect.Submit submit, long until) {
        var view = daemon.heartbeats().state().view(machine.clock().boot());
        if (JoinConditions.isAllowed(machine.name(), daemon.standings().voters(), view,
                daemon.standings().timings().failureDetection()) && !daemon.pair().awaitsPeer()) {
            submit(submit);
        } else if (machine.clock().boot() < until) {
            daemon.life().in(LOOK_EVERY, () -> submitWhenAllowed(submit, until));
        } else {
            machine.world().happened(FaultEffect.NOT_ADMITTED);
            daemon.loops().offer(new NodeEvent.NotAnswered(submit,
                    "it hears no majority of voters, or is behind the log"));
        }
    }

    private void submit(NodeEffect.Submit submit) {
        daemon.submit(submit.command(), limit(submit.command()),
                answer -> daemon.loops().offer(switch (answer) {
                    case Answer.Agreed(var outcome) -> new NodeEvent.Answered(submit, outcome);
                    case Answer.NotTaken(var why) -> new NodeEvent.NotAnswered(submit, why);
                    case Answer.Unknown(var why) -> new NodeEvent.NotAnswered(submit, why);
                }));
    }

    private boolean stoodStill(AgentCall call) {
        return call.action().activates() && isTooLate(new ResourceId(call.resource()));
    }

    private boolean isTooLate(ResourceId resource) {
        return orders.isTooLateFor(resource, machine.clock().boot());
    }

    void takeoverCleared(long question) {
        var action = questions.remove(question);
        if (action != null) {
            machine.world().happened(FaultEffect.TAKEOVER_CLEARED);
            daemon.loops().offer(new NodeEvent.TakeoverCleared(action, question));
        }
    }

    private static long limit(Command command) {
        return command.isShortLived() ? BRIEF_LIMIT : LIMIT;
    }
}
