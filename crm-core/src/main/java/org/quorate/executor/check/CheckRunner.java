package org.quorate.executor.check;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.quorate.agent.check.Finding;
import org.quorate.agent.check.Subject;
import org.quorate.membership.priority.Threads;
import org.quorate.model.text.Durations;

/** Runs check attempts, each on its own thread and with a timeout. Thread-safe. */
public final class CheckRunner {

    /** How often cancellation is polled. */
    private static final Duration CANCEL_POLL = Duration.ofMillis(20);

    private final Processes processes = new Processes();
    /** The unfinished attempt of each check. It may already have been abandoned. */
    private final Map<String, FutureTask<Finding>> open = new ConcurrentHashMap<>();

    /**
     * Returns within the timeout, even if the attempt cannot be aborted.
     *
     * @param who identifies the check, which has one attempt at a time
     * @param subject anything but a script
     * @param cancelled whether the caller has cancelled
     */
    public Finding runAttempt(String who, Subject subject, Duration timeout, BooleanSupplier cancelled) {
        long end = System.nanoTime() + timeout.toNanos();
        var earlier = open.get(who);
        if (earlier != null && await(earlier, end, cancelled).isEmpty()) {
            return new Finding.Failed("an earlier check hangs");
        }
        try (var attempt = new CheckAttempt(timeout)) {
            var task = new FutureTask<>(() -> seen(subject, attempt));
            open.put(who, task);
            var thread = maySleepInKernel(subject) ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
            Threads.start(thread.name("check-" + who), () -> {
                task.run();
                open.remove(who, task);
            });
            return await(task, end, cancelled)
                    .orElseGet(() -> new Finding.Failed("no answer within " + Durations.text(timeout)));
        }
    }

    /** The result, if the attempt ends before the deadline. */
    private static Optional<Finding> await(FutureTask<Finding> task, long end, BooleanSupplier cancelled) {
        for (long left = end - System.nanoTime(); left > 0 && !cancelled.getAsBoolean(); left = end
                - System.nanoTime()) {
            try {
                return Optional.of(task.get(Math.min(left, CANCEL_POLL.toNanos()), TimeUnit.NANOSECONDS));
            } catch (TimeoutException e) {
                // Keep waiting until the deadline.
            } catch (ExecutionException e) {
                return Optional.of(new Finding.Failed("the check failed: " + e.getCause()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    /**
     * Name lookups, pings and file reads cannot be interrupted. On a virtual thread they would block other
     * virtual threads.
     */
    private static boolean maySleepInKernel(Subject subject) {
        return switch (subject) {
            case Subject.Tcp(var server) -> isName(server.host());
            case Subject.Http http -> isName(http.server().host());
            case Subject.Smtp(var server, _) -> isName(server.host());
            case Subject.Dns(var server, _, _) -> isName(server.host());
            case Subject.Udp(var server, _, _) -> isName(server.host());
            case Subject.Ping _,Subject.File _ -> true;
            case Subject.Program _,Subject.Interface _,Subject.Script _ -> false;
        };
    }

    /** Whether the host is a name rather than an address. */
    static boolean isName(String host) {
        return !host.contains(":") && !host.matches("[0-9.]+");
    }

    private Finding seen(Subject subject, CheckAttempt attempt) throws IOException {
        return switch (subject) {
            case Subject.Tcp(var server) -> Servers.tcp(server, attempt);
            case Subject.Http http -> WebServer.runAttempt(http, attempt);
            case Subject.Smtp smtp -> Servers.smtp(smtp, attempt);
            case Subject.Dns dns -> NameServer.runAttempt(dns, attempt);
            case Subject.Udp udp -> Servers.udp(udp, attempt);
            case Subject.Ping(var host) -> Servers.ping(host, attempt);
            case Subject.Program program -> processes.runAttempt(program);
            case Subject.File(var path) -> LocalTargets.file(path, attempt);
            case Subject.Interface _,Subject.Script _ ->
                throw new IllegalArgumentException("the executor runs this kind itself: " + subject);
        };
    }
}
