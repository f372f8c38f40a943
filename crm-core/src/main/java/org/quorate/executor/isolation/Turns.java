package org.quorate.executor.isolation;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Runs the tasks of each resource one at a time, in the order of the calls. Thread-safe. */
final class Turns {

    /** Completes when the resource's last task has ended. */
    private final Map<String, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

    /** Waits for the turn, and runs the task on this thread. */
    void now(String resource, Runnable task) {
        queued(resource, task).run();
    }

    /** Runs the task on a virtual thread. */
    void soon(String resource, Runnable task) {
        Thread.ofVirtual().name("turn-" + resource).start(queued(resource, task));
    }

    private Runnable queued(String resource, Runnable task) {
        var mine = new CompletableFuture<Void>();
        var before = last.put(resource, mine);
        return () -> {
            try {
                if (before != null) {
                    before.join();
                }
                task.run();
            } finally {
                last.remove(resource, mine);
                mine.complete(null);
            }
        };
    }
}
