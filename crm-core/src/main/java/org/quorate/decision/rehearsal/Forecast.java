package org.quorate.decision.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Predicts what a command would do to resources, and how long their service would be interrupted. */
public final class Forecast {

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

    private Forecast() {}

    /**
     * The effects of the command; none if it would be refused.
     *
     * @param recorded the last duration of an operation that the state does not keep, such as a stop
     */
    public static List<Effect> of(ClusterState state, Command command,
            Function<Work, Optional<Duration>> recorded) {
        var rehearsal = new Rehearsal(state, command.at(), List.of());
        if (rehearsal.apply(command) instanceof Outcome.Accepted) {
            rehearsal.settle();
        }
        var played = new LinkedHashMap<ResourceId, List<Played>>();
        for (var timed : new Timeline(state, recorded).of(rehearsal, Duration.ZERO, _ -> Duration.ZERO)) {
            if (timed.work() instanceof Run run) {
                played.computeIfAbsent(run.resource(), _ -> new ArrayList<>())
                        .add(new Played(run, timed.begins(), timed.ends()));
            }
        }
        return played.entrySet().stream().map(one -> effect(one.getKey(), one.getValue())).toList();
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
