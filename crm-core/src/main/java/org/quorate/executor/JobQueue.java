package org.quorate.executor;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.quorate.agent.AgentCall;
import org.quorate.agent.Urgency;
import org.quorate.agent.check.CheckSettings;
import org.quorate.executor.launch.AgentThreads;

/**
 * The queue of agent jobs. The most urgent job starts first, and among equals the oldest. The jobs of one
 * resource run one at a time and in order. There is a node-wide limit per kind. Monitors and checks have
 * their own limits, so they delay no start if they hang. Thread-safe.
 */
final class JobQueue {

    /** The capacity of the queue. */
    static final int LONGEST = 4096;

    /** The limit of concurrent checks. It is high because a check only waits for an answer. */
    private static final int MOST_CHECKS = 1024;

    enum Kind {

        OPERATION, MONITOR,
        /** Any action of a check. It runs inside the daemon and is short. */
        CHECK;

        /** CHECK if the call belongs to a check, otherwise this kind. */
        Kind of(AgentCall call) {
            return call.agent().equals(CheckSettings.AGENT) ? CHECK : this;
        }
    }

    private record Waiting(Kind kind, String resource, Urgency urgency, long number, Runnable job)
            implements
                Comparable<Waiting> {

        @Override
        public int compareTo(Waiting other) {
            return urgency == other.urgency
                    ? Long.compare(number, other.number)
                    : urgency.compareTo(other.urgency);
        }
    }

    private final AtomicInteger queued = new AtomicInteger();
    /** Guards the fields below. */
    private final SerialChanges changes = new SerialChanges();
    private int parallel;
    private long submitted;
    /** The waiting jobs of each resource that has any, in order. */
    private final Map<String, Deque<Waiting>> lines = new HashMap<>();
    /** The first waiting job of each resource that runs none. */
    private final Map<Kind, NavigableSet<Waiting>> next = new EnumMap<>(Kind.class);
    private final Set<String> busy = new HashSet<>();
    private final Map<Kind, Integer> running = new EnumMap<>(Kind.class);

    JobQueue(int parallel) {
        this.parallel = parallel;
    }

    /** Sets the limit per kind. Running jobs continue. */
    void allow(int atOnce) {
        changes.apply(() -> {
            if (atOnce != parallel) {
                parallel = atOnce;
                startWhatMay();
            }
        });
    }

    /** Queues a job of usual urgency. Returns false if the queue is full. */
    boolean submit(Kind kind, String resource, Runnable job) {
        return submit(kind, resource, Urgency.USUAL, job);
    }

    /** Queues a job. Returns false if the queue is full. */
    boolean submit(Kind kind, String resource, Urgency urgency, Runnable job) {
        if (queued.getAndUpdate(count -> Math.min(count + 1, LONGEST)) == LONGEST) {
            return false;
        }
        changes.apply(() -> add(kind, resource, urgency, job));
        return true;
    }

    private void add(Kind kind, String resource, Urgency urgency, Runnable job) {
        var line = lines.computeIfAbsent(resource, _ -> new ArrayDeque<>());
        if (!line.isEmpty() && urgency.compareTo(line.getFirst().urgency()) < 0) {
            next(line.getFirst().kind()).remove(line.getFirst());
        }
        line.add(new Waiting(kind, resource, urgency, submitted++, job));
        offer(resource);
        startWhatMay();
    }

    /** Lets the resource's first job compete for a place, as urgently as any job that waits behind it. */
    private void offer(String resource) {
        var line = lines.get(resource);
        if (line != null && !busy.contains(resource)) {
            var urgency = line.stream().map(Waiting::urgency).min(Urgency::compareTo).orElseThrow();
            var first = line.removeFirst();
            line.addFirst(new Waiting(first.kind(), resource, urgency, first.number(), first.job()));
            next(first.kind()).add(line.getFirst());
        }
    }

    private NavigableSet<Waiting> next(Kind kind) {
        return next.computeIfAbsent(kind, _ -> new TreeSet<>());
    }

    private void startWhatMay() {
        startWhatMay(this::onAnotherThread);
    }

    private void startWhatMay(Consumer<Waiting> runner) {
        for (var candidates : next.values()) {
            while (!candidates.isEmpty() && hasPlace(candidates.getFirst())) {
                var first = candidates.removeFirst();
                begin(first);
                runner.accept(first);
            }
        }
    }

    /** Background jobs leave the last place free, so they delay nothing else if they hang. */
    private boolean hasPlace(Waiting waiting) {
        int limit = waiting.kind() == Kind.CHECK ? MOST_CHECKS : parallel;
        return running.getOrDefault(waiting.kind(), 0) < (waiting.urgency() == Urgency.BACKGROUND
                ? Math.max(1, limit - 1)
                : limit);
    }

    private void begin(Waiting waiting) {
        lines.computeIfPresent(waiting.resource(), (_, line) -> {
            line.removeFirst();
            return line.isEmpty() ? null : line;
        });
        queued.decrementAndGet();
        busy.add(waiting.resource());
        running.merge(waiting.kind(), 1, Integer::sum);
    }

    private void onAnotherThread(Waiting waiting) {
        if (waiting.kind() == Kind.CHECK) {
            Thread.ofVirtual().name("check-" + waiting.resource()).start(() -> work(waiting));
        } else {
            AgentThreads.start(() -> work(waiting));
        }
    }

    /** Goes on with the job that gets this one's place, so that no other thread need wake. */
    private void work(Waiting first) {
        var worker = Thread.currentThread();
        var mine = new ArrayDeque<>(List.of(first));
        Consumer<Waiting> preferringThisThread = job -> {
            if (worker.equals(Thread.currentThread()) && mine.isEmpty() && job.kind() == first.kind()) {
                mine.add(job);
            } else {
                onAnotherThread(job);
            }
        };
        while (!mine.isEmpty()) {
            var waiting = mine.element();
            try {
                waiting.job().run();
                // After an exception it stays, so that this thread is given no other.
                mine.remove();
            } finally {
                end(waiting, preferringThisThread);
            }
        }
    }

    private void end(Waiting waiting, Consumer<Waiting> runner) {
        changes.apply(() -> {
            busy.remove(waiting.resource());
            running.merge(waiting.kind(), -1, Integer::sum);
            offer(waiting.resource());
            startWhatMay(runner);
        });
    }
}
