package org.quorate.decision.rehearsal;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.agent.ExitCode;
import org.quorate.decision.Decision;
import org.quorate.decision.Scheduler;
import org.quorate.decision.fencing.FencePlan;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.policy.play.Player.Failure;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Outcome;
import org.quorate.state.apply.Apply;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/**
 * Plays the cluster's next transitions on a copy of its state. Agents and fence devices succeed unless a
 * failure is supposed, and nodes that are away stay away. What agents do by themselves, such as setting a
 * promotion score, is not foreseen. Not thread-safe.
 */
public final class Rehearsal {

    private static final int MOST_DECISIONS = 30;
    /** How far the clock is advanced for a resource that waits, as after a row of failures. */
    private static final Duration HORIZON = Duration.ofMinutes(1);

    private final Instant begin;
    private final List<Failure> failures;
    private final List<List<Action>> transitions = new ArrayList<>();
    private final Set<ActionId> failed = new HashSet<>();
    /** For each transition, how long the cluster has waited for graces and pauses before it. */
    private final List<Duration> waits = new ArrayList<>();
    private final Set<ResourceId> deadDevices = new HashSet<>();
    private Duration silence = Duration.ZERO;
    private ClusterState state;
    private Instant now;

    /** @param failures the operations that fail, each once */
    public Rehearsal(ClusterState state, Instant now, List<Failure> failures) {
        this.state = state;
        this.begin = now;
        this.now = now;
        this.failures = new ArrayList<>(failures);
    }

    public ClusterState state() {
        return state;
    }

    public Instant now() {
        return now;
    }

    /** The actions that have run, for each transition. */
    public List<List<Action>> transitions() {
        return List.copyOf(transitions);
    }

    Duration waitBefore(int transition) {
        return waits.get(transition);
    }

    /** Notes that a lost node has been waited for that long. */
    void waited(Duration time) {
        silence = time.compareTo(silence) > 0 ? time : silence;
    }

    /** From now on, every fencing that needs this device fails. */
    void breakDevice(ResourceId device) {
        deadDevices.add(device);
    }

    /** @param method a device, or a level of the target's topology */
    boolean works(ResourceId method, NodeName target) {
        return FencePlan.devices(state.configuration(), method, target).stream()
                .noneMatch(deadDevices::contains);
    }

    boolean hasFailed(Action action) {
        return failed.contains(action.id());
    }

    public Outcome apply(Command command) {
        var applied = Apply.apply(state, state.position().index() + 1, command);
        state = applied.state();
        return applied.outcome();
    }

    /** Goes on as a node does on its private copy. */
    void goApart() {
        state = Stopgaps.apart(state);
    }

    /** Records what a node does without the log. */
    void record(List<Action> actions, ClusterState after) {
        add(actions);
        state = after;
    }

    private void add(List<Action> actions) {
        transitions.add(actions);
        waits.add(silence.plus(Duration.between(begin, now)));
    }

    /** Goes on until the cluster is at rest. */
    public void settle() {
        // The DC decides anew only when something unforeseen has happened.
        if (state.position().relevant() <= state.progress().transition().basedOn()) {
            runTheRest();
        }
        for (int round = 0; round < MOST_DECISIONS; round++) {
            var decision = Scheduler.schedule(state, now);
            if (!play(decision.transition()) && !endAGrace() && !await(decision)) {
                return;
            }
        }
    }

    /** Adopts a transition and runs its actions. Returns false if there is nothing to run. */
    boolean play(Transition transition) {
        if (transition.actions().isEmpty()
                || !(apply(new Command.AdoptTransition(transition, now)) instanceof Outcome.Accepted)) {
            return false;
        }
        runTheRest();
        return true;
    }

    private void runTheRest() {
        var run = new ArrayList<Action>();
        for (var action : state.progress().transition().actions()) {
            if (!state.progress().hasEnded(action)
                    && action.after().stream().allMatch(state.progress()::hasSucceeded)) {
                end(action);
                run.add(action);
            }
        }
        if (!run.isEmpty()) {
            add(List.copyOf(run));
        }
    }

    private void end(Action action) {
        var node = action.work().runsOn();
        int exit = action.work() instanceof Run run
                ? exitOf(action, run)
                : (action.work() instanceof Work.Fence fence && !works(fence.device(), fence.target())
                        ? ExitCode.ERROR
                        : ExitCode.OK).number();
        Optional.ofNullable(state.nodes().get(node))
                .ifPresent(status -> apply(new Command.ActionResult(action.id(), node, status.incarnation(),
                        new OpRecord(action.id(), exit, OpRecord.Status.DONE, now, Duration.ZERO, "", ""),
                        now)));
    }

    private int exitOf(Action action, Run run) {
        var what = RehearsedPlan.what(run);
        var failure = failures.stream().filter(one -> one.isOf(what)).findFirst();
        failure.ifPresent(one -> {
            failures.remove(one);
            failed.add(action.id());
        });
        return failure.map(Failure::exit)
                .orElseGet(() -> run.isProbe() ? found(run) : run.expected().number());
    }

    /** A probe finds what was last seen there. */
    private int found(Run probe) {
        var known = state.resource(probe.resource()).on(probe.node());
        return switch (known.activity()) {
            case Activity.Active(var role) ->
                (role == Role.PROMOTED ? ExitCode.PROMOTED : ExitCode.OK).number();
            default -> ExitCode.NOT_RUNNING.number();
        };
    }

    boolean endAGrace() {
        for (var node : state.nodes().entrySet()) {
            var grace = Graces.next(state, node.getKey());
            if (grace.isPresent()) {
                waited(grace.get());
                return apply(
                        new Command.SilenceNoted(node.getKey(), node.getValue().changedAt(), grace.get(),
                                now)) instanceof Outcome.Accepted;
            }
        }
        return false;
    }

    private boolean await(Decision decision) {
        if (decision.blocked().isEmpty() || decision.nextLook().isAfter(begin.plus(HORIZON))
                || !decision.nextLook().isAfter(now)) {
            return false;
        }
        now = decision.nextLook();
        return true;
    }
}
