package org.quorate.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.agent.ExitCode;
import org.quorate.model.ResourceId;
import org.quorate.state.Action;
import org.quorate.state.ActionId;
import org.quorate.state.Activity;
import org.quorate.state.Apply;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Outcome;
import org.quorate.state.Work.Run;
import org.quorate.state.Work.Task;
import org.quorate.transition.Readiness;

/**
 * Predicts what a command would do to running resources. It simulates the following transitions and assumes
 * that every agent succeeds. It cannot predict what agents do by themselves, such as setting a promotion
 * score.
 */
public final class Forecast {

    private static final int MOST_TRANSITIONS = 10;

    private final ClusterState before;
    private final Instant now;
    private final Function<Run, Optional<Duration>> recorded;
    /** The simulated actions of each resource, in order. */
    private final Map<ResourceId, List<Played>> played = new LinkedHashMap<>();
    private ClusterState state;
    private Duration elapsed = Duration.ZERO;

    /**
     * What happens to one resource.
     *
     * @param interruption the time without service, estimated from the last durations of the operations.
     *     Empty if the service is not interrupted, or does not return
     */
    public record Effect(ResourceId resource, List<Run> steps, Optional<Duration> interruption) {

        /** Whether a client would notice. */
        public boolean isNoticed() {
            return steps.stream().anyMatch(step -> interrupts(step, steps));
        }
    }

    private record Played(Run run, Duration begins, Duration ends) {}

    private Forecast(ClusterState before, Instant now, Function<Run, Optional<Duration>> recorded) {
        this.before = before;
        this.now = now;
        this.recorded = recorded;
        state = before;
    }

    /**
     * The effects of the command; none if it would be refused.
     *
     * @param recorded the last duration of an operation that the state does not keep, such as a stop
     */
    public static List<Effect> of(ClusterState state, Command command,
            Function<Run, Optional<Duration>> recorded) {
        var forecast = new Forecast(state, command.at(), recorded);
        if (forecast.apply(command)) {
            for (int round = 0; round < MOST_TRANSITIONS && forecast.playNext(); round++) {
                // Repeat until the cluster is idle.
            }
        }
        return forecast.played.entrySet().stream()
                .filter(one -> state.resource(one.getKey()).nodes().values().stream()
                        .anyMatch(known -> known.activity() instanceof Activity.Active))
                .map(one -> effect(one.getKey(), one.getValue())).toList();
    }

    private boolean apply(Command command) {
        var applied = Apply.apply(state, state.position().index() + 1, command);
        state = applied.state();
        return applied.outcome() instanceof Outcome.Accepted;
    }

    private boolean playNext() {
        var transition = Scheduler.schedule(state, now).transition();
        if (transition.actions().isEmpty() || !apply(new Command.AdoptTransition(transition, now))) {
            return false;
        }
        var start = elapsed;
        var ends = new HashMap<ActionId, Duration>();
        for (var action : transition.actions()) {
            var begins = action.after().stream().map(id -> ends.getOrDefault(id, start))
                    .max(Duration::compareTo).orElse(start);
            var end = begins;
            if (action.work() instanceof Run run && run.task() != Task.MONITOR && run.task() != Task.NOTIFY) {
                end = begins.plus(lastTime(run));
                played.computeIfAbsent(run.resource(), _ -> new ArrayList<>())
                        .add(new Played(run, begins, end));
            }
            ends.put(action.id(), end);
            succeed(action);
        }
        elapsed = Collections.max(ends.values());
        return true;
    }

    private Duration lastTime(Run run) {
        return before.resource(run.resource()).nodes().values().stream()
                .flatMap(known -> Stream.ofNullable(known.operations().get(run.key()))).map(OpRecord::took)
                .max(Duration::compareTo).or(() -> recorded.apply(run)).orElse(Duration.ZERO);
    }

    private void succeed(Action action) {
        var node = Readiness.runsOn(action.work());
        var exit = action.work() instanceof Run run ? run.expected() : ExitCode.OK;
        Optional.ofNullable(state.nodes().get(node))
                .ifPresent(status -> apply(new Command.ActionResult(action.id(), node,
                        status.incarnation(),
                        new OpRecord(action.id(), exit.number(), OpRecord.Status.DONE, now, Duration.ZERO, "",
                                ""),
                        now)));
    }

    /** The stop after a live migration does not interrupt the service. */
    private static boolean interrupts(Run step, List<Run> all) {
        return step.task() == Task.DEMOTE
                || (step.task() == Task.STOP && all.stream().noneMatch(Run::isMigration));
    }

    private static Effect effect(ResourceId resource, List<Played> played) {
        var steps = played.stream().map(Played::run).toList();
        var down = played.stream().filter(one -> interrupts(one.run(), steps)).map(Played::begins)
                .findFirst();
        return new Effect(resource, steps, down.filter(_ -> !interrupts(steps.getLast(), steps))
                .map(played.getLast().ends()::minus).filter(time -> !time.isNegative()));
    }
}
