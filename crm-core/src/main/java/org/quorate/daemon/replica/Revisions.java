package org.quorate.daemon.replica;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the changes of the status, and wakes those who wait for one. Thread-safe. */
public final class Revisions {

    private record Waiting(long known, CompletableFuture<Long> change) {}

    private final AtomicLong revision = new AtomicLong(1);
    private final List<Waiting> waiting = new ArrayList<>();

    public long current() {
        return revision.get();
    }

    public void advance() {
        var now = revision.incrementAndGet();
        List<Waiting> due;
        synchronized (waiting) {
            due = waiting.stream().filter(one -> one.known() != now).toList();
            waiting.removeAll(due);
        }
        due.forEach(one -> one.change().complete(now));
    }

    /** Completes with the revision as soon as it is another than {@code known}, or at the limit. */
    public CompletionStage<Long> changed(long known, Duration limit) {
        var change = new CompletableFuture<Long>();
        var one = new Waiting(known, change);
        synchronized (waiting) {
            if (revision.get() != known) {
                return CompletableFuture.completedFuture(revision.get());
            }
            waiting.add(one);
        }
        return change.completeOnTimeout(known, limit.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> {
                    synchronized (waiting) {
                        waiting.remove(one);
                    }
                }).thenApply(_ -> revision.get());
    }
}
