package org.quorate.daemon;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.BootClock;
import org.quorate.membership.RecentWorst;
import org.quorate.membership.ThreadPriority;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that handles waiting events in batches and has one timer. An error in it ends the process. */
final class EventThread<E> implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EventThread.class);

    /** The queue limit. A longer queue means that the thread is stuck, and the daemon exits. */
    private static final int LONGEST_QUEUE = 100_000;

    /** The most events handled in one batch. */
    private static final int MOST_AT_ONCE = 1_000;

    private static final long NEVER = Long.MAX_VALUE;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

    private final LinkedBlockingQueue<Waiting<E>> queue = new LinkedBlockingQueue<>(LONGEST_QUEUE);
    private final BootClock clock;
    private final Work<E> work;
    private final Thread thread;
    private final RecentWorst delay;
    private volatile ThreadPriority urgency = ThreadPriority.NONE;
    private long wake = NEVER;
    /** Whether the thread has asked to rest, and nothing was queued since. Guarded by this object. */
    private boolean isResting;
    private @Nullable E deferred;

    /**
     * The thread's callbacks. None may block.
     *
     * @param priority raises the calling thread's priority and returns what it got
     * @param events handles a batch, in order
     * @param woken runs at the time given to {@link #wakeAt}
     */
    record Work<E>(Supplier<ThreadPriority> priority, Consumer<List<E>> events, Runnable woken) {}

    private record Waiting<E>(E event, long since) {}

    EventThread(String name, BootClock clock, Work<E> work) {
        this.clock = clock;
        this.work = work;
        this.delay = new RecentWorst(clock.nanos());
        thread = Thread.ofPlatform().name(name).uncaughtExceptionHandler(Crash::end).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /** Queues an event. Thread-safe. */
    synchronized void offer(E event) {
        isResting = false;
        if (deferred != null) {
            enqueue(deferred);
            deferred = null;
        }
        enqueue(event);
    }

    /**
     * Queues an event that does not wake a {@linkplain #rest resting} thread. It then replaces the last such
     * event, and is handled just before the next other one. Thread-safe.
     */
    synchronized void offerUnlessResting(E event) {
        if (isResting) {
            deferred = event;
        } else {
            enqueue(event);
        }
    }

    /** Begins a rest, unless an event waits. For this thread only, with no timer set. */
    synchronized void rest() {
        isResting = queue.isEmpty();
    }

    private void enqueue(E event) {
        if (!queue.offer(new Waiting<>(event, clock.nanos()))) {
            Crash.end(thread, new IllegalStateException(
                    thread.getName() + " is stuck: " + LONGEST_QUEUE + " events are queued"));
        }
    }

    /** Sets or replaces the timer. For this thread only. */
    void wakeAt(long bootNanos) {
        wake = bootNanos;
    }

    /** Cancels the timer. For this thread only. */
    void cancelTimer() {
        wake = NEVER;
    }

    /** The thread's scheduling priority. Thread-safe. */
    ThreadPriority urgency() {
        return urgency;
    }

    /** The longest wait of an event in the last minute. Thread-safe. */
    Duration delay() {
        return Duration.ofNanos(delay.of(clock.nanos()));
    }

    private void run() {
        urgency = work.priority().get();
        try {
            while (!Thread.currentThread().isInterrupted()) {
                var first = queue.poll(waitNanos(), TimeUnit.NANOSECONDS);
                if (wake <= clock.nanos()) {
                    wake = NEVER;
                    work.woken().run();
                }
                if (first != null) {
                    takeFrom(first);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("{} ends", thread.getName());
        }
    }

    private void takeFrom(Waiting<E> first) {
        var waiting = new ArrayList<Waiting<E>>();
        waiting.add(first);
        queue.drainTo(waiting, MOST_AT_ONCE - 1);
        long now = clock.nanos();
        delay.add(now - first.since(), now);
        work.events().accept(waiting.stream().map(Waiting::event).toList());
    }

    private long waitNanos() {
        return wake == NEVER
                ? LONGEST_WAIT.toNanos()
                : Math.clamp(wake - clock.nanos(), 0, LONGEST_WAIT.toNanos());
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
