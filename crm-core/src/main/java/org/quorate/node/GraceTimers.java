package org.quorate.node;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;
import org.quorate.state.Frozen;
import org.quorate.state.ownership.Graces;

/**
 * Times the graces of the nodes that are away. Every member does that on its own clock, and the first report
 * counts. A member adds up the time in which it holds a lease. So a blackout uses up nobody's grace, and a
 * lease that lapses again and again does not put a fencing off for ever.
 *
 * @param index the log index of the state that the timers follow; negative if they follow none
 * @param gapFrom since when the timers stand still for want of a lease, in nanoseconds on CLOCK_BOOTTIME
 */
public record GraceTimers(long index, SortedMap<NodeName, Timer> timers, OptionalLong gapFrom) {

    static final GraceTimers NONE = new GraceTimers(-1, new TreeMap<>(), OptionalLong.empty());

    public GraceTimers {
        timers = Frozen.of(timers);
    }

    /**
     * The timer of one absence.
     *
     * @param since the log index at which the node was lost, or left
     * @param from when this node began to count, plus the gaps since, in nanoseconds on CLOCK_BOOTTIME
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
        var graces = step.state.graces();
        if (step.holdsLease() || graces.timers.isEmpty() || graces.gapFrom.isPresent()) {
            return;
        }
        // An incarnation that has ended in this step has no lease any more, but had one until now.
        var lease = step.state.lease();
        long now = step.now.bootNanos();
        long endedAt = lease.equals(LocalState.LeaseClock.NONE) ? now : Math.min(now, lease.untilBootNanos());
        step.state = step.state
                .withGraces(new GraceTimers(graces.index, graces.timers, OptionalLong.of(endedAt)));
    }

    static void advance(NodeStep step) {
        interrupt(step);
        if (!step.holdsLease()) {
            return;
        }
        long index = step.cluster().position().index();
        var before = step.state.graces().resumed(step);
        var timers = before.index == index ? new TreeMap<>(before.timers) : before.following(step);
        timers.replaceAll((node, timer) -> {
            if (!timer.isOpen() || step.now.bootNanos() < timer.due()) {
                return timer;
            }
            step.submit(new Command.SilenceNoted(node, timer.since(), timer.next(), step.now.wall()));
            return new Timer(timer.since(), timer.from(), timer.next(), timer.next());
        });
        step.state = step.state.withGraces(new GraceTimers(index, timers, OptionalLong.empty()));
    }

    /** Leaves the gap out. A report is made again if it has gone with an earlier incarnation. */
    private GraceTimers resumed(NodeStep step) {
        if (gapFrom.isEmpty()) {
            return this;
        }
        long gap = step.now.bootNanos() - gapFrom.getAsLong();
        var shifted = new TreeMap<>(timers);
        shifted.replaceAll((node, timer) -> new Timer(timer.since(), timer.from() + gap, timer.next(),
                isBeingReported(step, node) ? timer.reported() : Duration.ZERO));
        return new GraceTimers(index, shifted, OptionalLong.empty());
    }

    private static boolean isBeingReported(NodeStep step, NodeName node) {
        return step.state.outbox().open().values().stream().anyMatch(
                submit -> submit.command() instanceof Command.SilenceNoted noted
                        && noted.node().equals(node));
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
        return gapFrom.isPresent()
                ? LongStream.empty()
                : timers.values().stream().filter(Timer::isOpen).mapToLong(Timer::due);
    }
}
