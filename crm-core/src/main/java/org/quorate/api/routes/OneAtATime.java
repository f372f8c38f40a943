package org.quorate.api.routes;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.quorate.api.callers.Call;
import org.quorate.api.http.Reply;
import org.quorate.membership.priority.Threads;

/**
 * Runs long calls one at a time on a platform thread, so that they delay neither other calls nor the virtual
 * threads that run agents. Each may hold a whole state in memory. Thread-safe.
 */
final class OneAtATime {

    /** How long a call waits for the previous one. */
    private static final Duration TURN = Duration.ofSeconds(20);

    private final String subject;
    private final Semaphore turn = new Semaphore(1, true);

    /** @param subject what the calls ask for, in errors */
    OneAtATime(String subject) {
        this.subject = subject;
    }

    Reply answer(Call call, Callable<Reply> work) throws InterruptedException {
        if (!call.await(part -> turn.tryAcquire(part.toNanos(), TimeUnit.NANOSECONDS), TURN)) {
            return Reply.problem(Reply.UNAVAILABLE, subject, "other queries are running; try again");
        }
        try {
            var task = new FutureTask<>(work);
            Threads.start(Thread.ofPlatform().name(subject + "-query").daemon(), task);
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause && !(cause instanceof UncheckedIOException)) {
                throw cause;
            }
            return Reply.problem(Reply.FAULT, subject, "cannot be read: " + e.getMessage());
        } finally {
            turn.release();
        }
    }
}
