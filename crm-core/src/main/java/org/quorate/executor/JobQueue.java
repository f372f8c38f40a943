package org.quorate.executor;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.quorate.agent.AgentCall;
import org.quorate.agent.check.CheckSettings;

/**
 * The queue of agent jobs. Jobs start in order, one at a time per resource, up to a node-wide limit per kind.
 * Monitors and checks have their own limits, so they delay no start if they hang. Each job runs on a virtual
 * thread. Thread-safe.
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

    private record Waiting(Kind kind, String resource, Runnable job) {}

    private int parallel;
    private final Queue<Waiting> queue = new ArrayDeque<>();
    private final Set<String> busy = new HashSet<>();
    private final Map<Kind, Integer> running = new EnumMap<>(Kind.class);

    JobQueue(int parallel) {
        this.parallel = parallel;
    }

    /** Sets the limit per kind. Running jobs continue. */
    synchronized void allow(int atOnce) {
        if (atOnce != parallel) {
            parallel = atOnce;
            startWhatMay();
        }
    }

    /** Queues a job. Returns false if the queue is full. */
    synchronized boolean submit(Kind kind, String resource, Runnable job) {
        if (queue.size() >= LONGEST) {
            return false;
        }
        queue.add(new Waiting(kind, resource, job));
        startWhatMay();
        return true;
    }

    private synchronized void startWhatMay() {
        // A job that must wait also holds back the later jobs of its resource: they keep their order.
        var held = new HashSet<>(busy);
        for (var each = queue.iterator(); each.hasNext();) {
            var next = each.next();
            int now = running.getOrDefault(next.kind(), 0);
            if (!held.add(next.resource()) || now >= limit(next.kind())) {
                continue;
            }
            each.remove();
            busy.add(next.resource());
            running.put(next.kind(), now + 1);
            Thread.ofVirtual().name("agent-" + next.resource()).start(() -> perform(next));
        }
    }

    private int limit(Kind kind) {
        return kind == Kind.CHECK ? MOST_CHECKS : parallel;
    }

    private void perform(Waiting waiting) {
        try {
            waiting.job().run();
        } finally {
            end(waiting);
        }
    }

    private synchronized void end(Waiting waiting) {
        busy.remove(waiting.resource());
        running.merge(waiting.kind(), -1, Integer::sum);
        startWhatMay();
    }
}
