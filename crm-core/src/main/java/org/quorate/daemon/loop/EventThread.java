package org.quorate.daemon.loop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.daemon.process.Crash;
import org.quorate.membership.BootClock;
import org.quorate.membership.RecentWorst;
import org.quorate.membership.ThreadPriority;

/**
 * A thread that handles waiting events in batches and has one timer. An error in it ends the process.
 *
 * <p>It uses no lock. A caller that wakes a real-time thread loses its processor at once, and the heartbeats
 * would have to wait until it has got one again.
 */
final class EventThread<E> implements AutoCloseable {

    /** The queue limit. A longer queue means that the thread is stuck, and the daemon exits. */
    private static final int LONGEST_QUEUE = 100_000;

    /** The most events handled in one batch. */
    private static final int MOST_AT_ONCE = 1_000;

    private static final long NEVER = Long.MAX_VALUE;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

    private final Queue<Waiting<E>> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queued = new AtomicInteger();
    private final BootClock clock;
    private final Work<E> work;
    private final Thread thread;
    private final RecentWorst delay;
    private volatile ThreadPriority urgency = ThreadPriority.NONE;
    private long wake = NEVER;

    /**
     * The thread's callbacks. None may block.
     *
     * @param priority raises the calling thread's priority and returns what it got
     * @param events handles a batch, in order
     * @param woken the timer's event. It comes last in a batch with the events that wait by then
     */
    record Work<E>(Supplier<ThreadPriority> priority, Consumer<List<E>> events, E woken) {}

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
    void offer(E event) {
        var waiting = new Waiting<>(event, clock.nanos());
        if (queued.incrementAndGet() > LONGEST_QUEUE) {
            Crash.end(thread, new IllegalStateException(
                    thread.getName() + " is stuck: " + LONGEST_QUEUE + " events are queued"));
        }
        queue.add(waiting);
        LockSupport.unpark(thread);
    }

    /** Sets or replaces the timer. For this thread only. */
    void wakeAt(long bootNanos) {
        wake = bootNanos;
    }

    /** Whether no event waits, and the timer is not due. For this thread only. */
    boolean isIdle() {
        return queue.isEmpty() && clock.nanos() < wake;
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
        while (!thread.isInterrupted()) {
            awaitAndWork();
        }
    }

    /** A method of its own, because the JVM would interpret the loop for hours. */
    private void awaitAndWork() {
        await();
        var events = batch();
        if (wake <= clock.nanos()) {
            wake = NEVER;
            events.add(work.woken());
        }
        if (!events.isEmpty() && !thread.isInterrupted()) {
            work.events().accept(events);
        }
    }

    /** Waits for an event, the timer or an interruption. */
    private void await() {
        while (isIdle() && !thread.isInterrupted()) {
            LockSupport.parkNanos(Math.min(wake - clock.nanos(), LONGEST_WAIT.toNanos()));
        }
    }

    private List<E> batch() {
        var events = new ArrayList<E>();
        long begun = clock.nanos();
        for (var next = queue.poll(); next != null; next = events.size() < MOST_AT_ONCE
                ? queue.poll()
                : null) {
            queued.decrementAndGet();
            events.add(next.event());
            if (next.since() < begun) {
                delay.add(begun - next.since(), begun);
            }
        }
        return events;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
