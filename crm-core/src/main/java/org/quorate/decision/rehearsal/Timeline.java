package org.quorate.decision.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.model.WitnessAgents;
import org.quorate.model.text.Durations;
import org.quorate.state.ClusterState;
import org.quorate.state.OpRecord;
import org.quorate.state.WitnessTerms;
import org.quorate.state.ownership.Witnesses;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Times the actions of a rehearsal by how long each took when it last ran. */
final class Timeline {

    private final ClusterState before;
    private final Function<Work, Optional<Duration>> recorded;
    private final List<Timed> timed = new ArrayList<>();

    /** @param isKnown whether it has ever been timed */
    record Timed(Work work, Duration begins, Duration ends, boolean isKnown) {

        Duration length() {
            return ends.minus(begins);
        }
    }

    /** @param recorded the last duration of an operation that the state does not keep, such as a stop */
    Timeline(ClusterState before, Function<Work, Optional<Duration>> recorded) {
        this.before = before;
        this.recorded = recorded;
    }

    /**
     * The fencings and the operations that change something, in order.
     *
     * @param noticed when the cluster begins to act
     * @param earliest when an action may begin
     */
    List<Timed> of(Rehearsal rehearsal, Duration noticed, Function<Work, Duration> earliest) {
        var elapsed = Duration.ZERO;
        var transitions = rehearsal.transitions();
        for (int i = 0; i < transitions.size(); i++) {
            elapsed = time(transitions.get(i),
                    Durations.longer(elapsed, noticed.plus(rehearsal.waitBefore(i))),
                    earliest);
        }
        return List.copyOf(timed);
    }

    private Duration time(List<Action> transition, Duration start, Function<Work, Duration> earliest) {
        var ends = new HashMap<ActionId, Duration>();
        for (var action : transition) {
            var work = action.work();
            var begins = action.after().stream().map(id -> ends.getOrDefault(id, start))
                    .reduce(Durations.longer(start, earliest.apply(work)), Durations::longer);
            var end = begins;
            if (work instanceof Run run && run.task() == Task.NOTIFY) {
                end = begins.plus(lastTime(work).orElse(Duration.ZERO));
            } else if (work instanceof Work.Fence
                    || (work instanceof Run run && run.task() != Task.MONITOR)) {
                var took = lastTime(work);
                end = begins.plus(took.orElse(Duration.ZERO));
                timed.add(new Timed(work, begins, end, took.isPresent()));
            }
            ends.put(action.id(), end);
        }
        return ends.values().stream().reduce(start, Durations::longer);
    }

    /** The newest time on any node. A clone's first starts are slow, because they run at once. */
    private Optional<Duration> lastTime(Work work) {
        if (work instanceof Work.Fence fence
                && WitnessAgents.isWitness(before.configuration(), fence.device())) {
            return Witnesses.standing(before, fence.target()).terms().map(WitnessTerms::afterPill);
        }
        return work instanceof Run run
                ? before.resource(run.resource()).nodes().values().stream()
                        .flatMap(known -> Stream.ofNullable(known.operations().get(run.key())))
                        .max(Comparator.comparing(OpRecord::at)).map(OpRecord::took)
                        .or(() -> recorded.apply(run))
                : recorded.apply(work);
    }
}
