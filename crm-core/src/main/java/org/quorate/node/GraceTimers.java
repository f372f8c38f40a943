package org.quorate.node;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;
import org.quorate.state.Frozen;
import org.quorate.state.Graces;

/**
 * Times the graces of the nodes that are away. Every member does that on its own clock, and the first report
 * counts. A member counts only while it holds a lease, and begins anew after a gap. So after a blackout a
 * node whose port wakes up last still has its whole grace.
 *
 * @param index the log index of the state that the timers follow; negative if they follow none
 */
public record GraceTimers(long index, SortedMap<NodeName, Timer> timers) {

    static final GraceTimers NONE = new GraceTimers(-1, new TreeMap<>());

    public GraceTimers {
        timers = Frozen.of(timers);
    }

    /**
     * The timer of one absence.
     *
     * @param since the log index at which the node was lost, or left
     * @param from when this node began to count, in nanoseconds on CLOCK_BOOTTIME
     * @param next the silence that ends the next grace
     * @param reported the longest silence that this node has submitted
     */
    public record Timer(long since, long from, Duration next, Duration reported) {

        private boolean isOpen() {
            return next.compareTo(reported) > 0;
        }

        private long due() {
            return from + next.toNanos();
        }
    }

    /** Call before the events of a step too: a renewal must not hide a gap. */
    static void interrupt(NodeStep step) {
        if (!step.holdsLease() && step.state.graces().index() >= 0) {
            step.state = step.state.withGraces(NONE);
        }
    }

    static void advance(NodeStep step) {
        interrupt(step);
        if (!step.cluster().hasGraces() || !step.holdsLease()) {
            return;
        }
        long index = step.cluster().position().index();
        var before = step.state.graces();
        var timers = before.index == index ? new TreeMap<>(before.timers) : before.following(step);
        timers.replaceAll((node, timer) -> {
            if (!timer.isOpen() || step.now.bootNanos() < timer.due()) {
                return timer;
            }
            step.submit(new Command.SilenceNoted(node, timer.since(), timer.next(), step.now.wall()));
            return new Timer(timer.since(), timer.from(), timer.next(), timer.next());
        });
        step.state = step.state.withGraces(new GraceTimers(index, timers));
    }

    private SortedMap<NodeName, Timer> following(NodeStep step) {
        var following = new TreeMap<NodeName, Timer>();
        step.cluster().nodes().forEach((node, status) -> Graces.next(step.cluster(), node).ifPresent(next -> {
            var last = timers.get(node);
            following.put(node, last != null && last.since() == status.changedAt()
                    ? new Timer(last.since(), last.from(), next, last.reported())
                    : new Timer(status.changedAt(), step.now.bootNanos(), next, Duration.ZERO));
        }));
        return following;
    }

    LongStream wakeUps() {
        return timers.values().stream().filter(Timer::isOpen).mapToLong(Timer::due);
    }
}
