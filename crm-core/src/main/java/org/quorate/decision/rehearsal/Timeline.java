package org.quorate.decision.rehearsal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.state.ClusterState;
import org.quorate.state.OpRecord;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Times the actions of a rehearsal by how long each took when it last ran. */
final class Timeline {

    /** From a failure that is noticed to the first action: two commits and a decision. */
    static final Duration REACTION = Duration.ofMillis(45);

    /** A result reaches another node through the log. Its own node goes on at once. */
    private static final Duration STEP = Duration.ofMillis(10);

    /** Its start looks for the server every 2 s, and sleeps 2 s more when it has found it. */
    private static final AgentName MYSQL = new AgentName("ocf", "heartbeat", "mysql");
    private static final Duration MYSQL_LINGERS = Duration.ofSeconds(3);

    private final ClusterState before;
    private final Function<Work, Optional<Duration>> recorded;
    private final List<Timed> timed = new ArrayList<>();

    /** @param isKnown whether it has ever been timed */
    record Timed(Work work, Duration begins, Duration ends, boolean isKnown) {

        /** When clients see its effect. What is ordered after it still waits for its end. */
        Duration takesEffect(Configuration configuration) {
            boolean lingers = work instanceof Run run && run.task() == Task.START && configuration
                    .primitive(run.resource()).filter(one -> one.agent().equals(MYSQL)).isPresent();
            return lingers ? later(begins, ends.minus(MYSQL_LINGERS)) : ends;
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
            elapsed = time(transitions.get(i), later(elapsed, noticed.plus(rehearsal.waitBefore(i))),
                    earliest);
        }
        return List.copyOf(timed);
    }

    private Duration time(List<Action> transition, Duration start, Function<Work, Duration> earliest) {
        var ends = new HashMap<ActionId, Duration>();
        var works = new HashMap<ActionId, Work>();
        transition.forEach(action -> works.put(action.id(), action.work()));
        for (var action : transition) {
            var work = action.work();
            var begins = action.after().stream().map(id -> ends.getOrDefault(id, start)
                    .plus(handOver(works.getOrDefault(id, work), work)))
                    .reduce(later(start, earliest.apply(work)), Timeline::later);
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
        return ends.values().stream().reduce(start, Timeline::later);
    }

    private static Duration handOver(Work first, Work then) {
        return first instanceof Work.Fence
                || (first instanceof Run one && then instanceof Run next && !one.node().equals(next.node()))
                        ? STEP
                        : Duration.ZERO;
    }

    static Duration later(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** The newest time on any node. A clone's first starts are slow, because they run at once. */
    private Optional<Duration> lastTime(Work work) {
        return work instanceof Run run
                ? before.resource(run.resource()).nodes().values().stream()
                        .flatMap(known -> Stream.ofNullable(known.operations().get(run.key())))
                        .max(Comparator.comparing(OpRecord::at)).map(OpRecord::took)
                        .or(() -> recorded.apply(run))
                : recorded.apply(work);
    }
}
