package org.quorate.daemon.loop;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.membership.BootClock;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.priority.RealTime;
import org.quorate.model.ResourceId;
import org.quorate.node.Delays;
import org.quorate.node.Gathering;
import org.quorate.node.LocalState;
import org.quorate.node.NodeController;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.node.Now;
import org.quorate.node.Stopgap;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.ownership.Owners;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's event loop. It takes the waiting events, reads the clocks once, calls the pure step and hands
 * on the effects. It extends the guardian's deadline, so it must never block or compute for long.
 */
public final class Loop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Loop.class);
    private static final long NO_RENEWAL = Long.MAX_VALUE;

    private final ReplicatedState replicated;
    private final Effects effects;
    private final BootClock clock;
    private final AtomicBoolean stateWaits = new AtomicBoolean();
    private final EventThread<News> thread;
    /** When the oldest renewal came that the loop has not taken. */
    private final AtomicLong renewalCameAt = new AtomicLong(NO_RENEWAL);
    private volatile Consumer<Delays.Stall> lapses = _ -> {};
    private volatile LocalState local;
    private Gathering gathering = Gathering.NONE;
    /** When the last step has asked to be woken. */
    private long wakeAt = Long.MAX_VALUE;

    /** An input of the loop. */
    private sealed interface News {

        record Heard(NodeEvent event) implements News {}

        /** A newer state is available. */
        record StateChanged() implements News {}

        /** This node cannot go on. */
        record MustEnd(String why) implements News {}
    }

    public Loop(LocalState local, ReplicatedState replicated, Effects effects, BootClock clock) {
        this.local = local;
        this.replicated = replicated;
        this.effects = effects;
        this.clock = clock;
        thread = new EventThread<>("quorate-loop", clock,
                new EventThread.Work<>(() -> RealTime.askForThisThread(RealTime.Level.DECISIONS), this::take,
                        new News.Heard(new NodeEvent.Woken())));
    }

    public void start() {
        thread.start();
    }

    public BootClock clock() {
        return clock;
    }

    /** Sets who hears that a renewal has reached the guardian too late. It must not block. */
    public void tellOfLapses(Consumer<Delays.Stall> listener) {
        lapses = listener;
    }

    /** Queues an event. Thread-safe. */
    public void offer(NodeEvent event) {
        if (event instanceof NodeEvent.LeaseHeld) {
            renewalCameAt.compareAndSet(NO_RENEWAL, clock.nanos());
        }
        thread.offer(new News.Heard(event));
    }

    /** Makes the loop read the newest state. Thread-safe. */
    public void stateChanged() {
        if (stateWaits.compareAndSet(false, true)) {
            thread.offer(new News.StateChanged());
        }
    }

    /**
     * Releases this node's resources and ends the daemon, as when the log or guardian has failed.
     * Thread-safe.
     */
    public void mustEnd(String why) {
        thread.offer(new News.MustEnd(why));
    }

    private void take(List<News> news) {
        if (urgency() == ThreadPriority.NONE) {
            effects.precedence().claim();
        }
        long cameAt = renewalCameAt.getAndSet(NO_RENEWAL);
        long leaseEnd = local.lease().untilBootNanos();
        var events = new ArrayList<NodeEvent>();
        for (var each : news) {
            switch (each) {
                case News.Heard(var event) -> events.add(event);
                case News.StateChanged _ -> {
                    stateWaits.set(false);
                    events.add(new NodeEvent.Applied(replicated.current()));
                }
                case News.MustEnd(var why) -> {
                    LOG.error("{}; this node releases its resources and exits", why);
                    // With nothing to stop, the next step ends the daemon.
                    effects.fail(why);
                    events.add(new NodeEvent.LeaveAsked());
                    handle(events);
                    events.clear();
                    handle(List.of(new NodeEvent.LeaseEnded(local.mine(), why)));
                }
            }
        }
        handle(events);
        noteLapse(cameAt, leaseEnd);
        if (thread.isIdle()) {
            effects.precedence().release();
        }
    }

    /** The heartbeats can be punctual while a step over many resources takes longer than the lease. */
    private void noteLapse(long cameAt, long leaseEnd) {
        long now = clock.nanos();
        if (cameAt < leaseEnd && now > leaseEnd
                && now - leaseEnd > Owners.timings(local.cluster().configuration()).guarding().toNanos()) {
            lapses.accept(new Delays.Stall(Duration.ofNanos(now - cameAt), now));
        }
    }

    private void handle(List<NodeEvent> events) {
        var split = gathering.with(events, local, clock.nanos());
        gathering = split.waiting();
        if (!split.due().isEmpty()) {
            step(split.due());
        }
        thread.wakeAt(Math.min(effects.afterStep(local), Math.min(wakeAt, gathering.untilBootNanos())));
    }

    /** Whether the node is ending its membership on request. Thread-safe. */
    public boolean isLeaving() {
        return local.isLeaving();
    }

    /** What this node knows of the resources that it serves without a majority. Thread-safe. */
    public SortedMap<ResourceId, ResourceOnNode> served() {
        return local.stopgap().map(Stopgap::known).orElseGet(TreeMap::new);
    }

    /** The same, and of the resources that it keeps. Thread-safe. */
    public SortedMap<ResourceId, ResourceOnNode> servedOrKept() {
        return local.stopgap().map(Stopgap::knownWithKept).orElseGet(TreeMap::new);
    }

    /** The loop's scheduling priority. Thread-safe. */
    public ThreadPriority urgency() {
        return thread.urgency();
    }

    /** The longest wait of an event in the last minute. Thread-safe. */
    public Duration delay() {
        return thread.delay();
    }

    private void step(List<NodeEvent> events) {
        var step = NodeController.step(local, events, new Now(Instant.now(), clock.nanos()));
        local = step.state();
        wakeAt = Long.MAX_VALUE;
        for (var effect : step.effects()) {
            switch (effect) {
                case NodeEffect.WakeAt(var when) -> wakeAt = when;
                case NodeEffect.Say(var line) -> LOG.info("{}", line);
                default -> effects.perform(effect);
            }
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
