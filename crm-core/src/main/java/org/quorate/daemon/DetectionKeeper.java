package org.quorate.daemon;

import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.api.control.ClusterControl;
import org.quorate.membership.BootClock;
import org.quorate.membership.Hiccups;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.node.Delays;
import org.quorate.node.Now;

/**
 * Keeps this daemon's {@link Delays}, and submits their reports. The heartbeats and the loop only queue their
 * news, because they are late already. Thread-safe.
 */
final class DetectionKeeper {

    /** The loop remembers its longest delay for a minute. */
    private static final Duration LOOP_MEMORY = Duration.ofMinutes(1);
    private static final Duration LOOK_EVERY = LOOP_MEMORY.dividedBy(2);
    /** How soon a report that was not agreed is made again. */
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration SUBMIT_LIMIT = Duration.ofSeconds(30);

    private sealed interface News {

        record Heard(MembershipEvent event, long at) implements News {}

        record LoopWasLate(Delays.Stall stall) implements News {}
    }

    private final NodeName self;
    private final ClusterControl control;
    private final BootClock clock;
    private final Queue<News> news = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isSubmitting = new AtomicBoolean();
    private final Runnable look = this::look;
    private volatile Delays delays;
    private volatile long nextLook;

    DetectionKeeper(NodeName self, ClusterControl control, BootClock clock) {
        this.self = self;
        this.control = control;
        this.clock = clock;
        delays = Delays.startedAt(clock.nanos());
        nextLook = clock.nanos() + LOOK_EVERY.toNanos();
    }

    /** Takes every event of the heartbeats. Their renewals are this keeper's timer. */
    void heard(MembershipEvent event) {
        long now = clock.nanos();
        if (event instanceof MembershipEvent.StoodStill || event instanceof MembershipEvent.LeaseEnded
                || now >= nextLook) {
            nextLook = now + LOOK_EVERY.toNanos();
            take(new News.Heard(event, now));
        }
    }

    void loopWasLate(Delays.Stall stall) {
        take(new News.LoopWasLate(stall));
    }

    private void take(News one) {
        news.add(one);
        Thread.ofVirtual().start(look);
    }

    boolean awaitsRaise() {
        return delays.awaitsRaise(control.state(), self, clock.nanos());
    }

    private synchronized void look() {
        var state = control.state();
        for (var next = news.poll(); next != null; next = news.poll()) {
            delays = switch (next) {
                case News.Heard(var event, var at) -> delays.after(event, state, at);
                case News.LoopWasLate(var stall) -> delays.lapsed(stall);
            };
        }
        var now = new Now(Instant.now(), clock.nanos());
        var punctuality = control.punctuality();
        delays = delays
                .seen(punctuality.heartbeats().hiccups().answersLate(), Hiccups.MEMORY, state,
                        now.bootNanos())
                .seen(punctuality.loopDelay(), LOOP_MEMORY, state, now.bootNanos());
        delays.report(state, self, now).filter(_ -> isSubmitting.compareAndSet(false, true))
                .ifPresent(report -> control.submit(report, "", SUBMIT_LIMIT).whenComplete((_, _) -> {
                    nextLook = clock.nanos() + RETRY.toNanos();
                    isSubmitting.set(false);
                }));
    }
}
