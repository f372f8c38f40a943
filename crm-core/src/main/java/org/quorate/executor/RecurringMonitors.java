package org.quorate.executor;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentResult;
import org.quorate.agent.FailuresInARow;
import org.quorate.agent.MonitorRunner;
import org.quorate.agent.RefusedLogins;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.operations.TimedOperations;
import org.quorate.executor.tracking.ResourceTraces;

/**
 * Runs recurring monitors. Each cycles through waiting, queued and running. It can be ended in any of these
 * states, and that is final.
 */
final class RecurringMonitors implements MonitorRunner {

    private static final Duration SHORTEST = Duration.ofMillis(100);
    private static final Duration LONGEST = Duration.ofHours(24);
    /** The first run comes soon, but leaves time for other resources that are still starting. */
    private static final Duration FIRST = Duration.ofMillis(500);
    /** The longest pause after a run whose agent could not be run. */
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final TimedOperations operations;
    private final JobQueue jobs;
    private final ScheduledExecutorService timer;
    private final Consumer<AgentResult> report;
    private final ServiceExits exits;
    private final KernelEvents events = new KernelEvents(this::runNow);
    private final Map<Long, Monitor> monitors = new ConcurrentHashMap<>();

    RecurringMonitors(TimedOperations operations, JobQueue jobs, ScheduledExecutorService timer,
            Function<AgentCall, List<Long>> processes, Consumer<AgentResult> report) {
        this.operations = operations;
        this.jobs = jobs;
        this.timer = timer;
        this.report = report;
        exits = new ServiceExits(processes, resource -> runNow(call -> call.resource().equals(resource)));
    }

    /** Runs the matching monitors now, because their resources may have changed. */
    private void runNow(Predicate<AgentCall> which) {
        monitors.values().stream().filter(monitor -> which.test(monitor.call))
                .forEach(Monitor::hurry);
    }

    @Override
    public void repeat(long ticket, AgentCall call, Duration interval) {
        if (interval.compareTo(SHORTEST) < 0 || interval.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("interval outside [100 ms, 24 h]: " + interval);
        }
        var monitor = new Monitor(ticket, recurring(call, interval), interval);
        if (monitors.putIfAbsent(ticket, monitor) != null) {
            throw new IllegalStateException("ticket " + ticket + " is open already");
        }
        monitor.scheduleNext(interval.compareTo(FIRST) < 0 ? interval : FIRST);
    }

    /** Adds the interval, by which agents distinguish a recurring monitor from a probe. */
    private static AgentCall recurring(AgentCall call, Duration interval) {
        var meta = new TreeMap<>(call.meta());
        meta.put("interval", Long.toString(interval.toMillis()));
        return new AgentCall(call.resource(), call.agent(), call.action(), call.parameters(), meta,
                call.timeout());
    }

    @Override
    public void cancel(long ticket) {
        var monitor = monitors.remove(ticket);
        if (monitor != null) {
            monitor.end();
        }
    }

    /** Runs a resource's monitors at once, or again if they are running. */
    void resume(String resource) {
        monitors.values().stream().filter(monitor -> monitor.call.resource().equals(resource))
                .forEach(Monitor::again);
    }

    /** Cancels all monitors of a resource, before an operation changes its state. */
    void end(String resource) {
        exits.stops(resource);
        events.stops(resource);
        monitors.forEach((ticket, monitor) -> {
            if (monitor.call.resource().equals(resource)) {
                cancel(ticket);
            }
        });
    }

    void cancelAll() {
        exits.close();
        events.close();
        monitors.keySet().forEach(this::cancel);
    }

    private final class Monitor {

        private final long ticket;
        private final AgentCall call;
        private final Duration interval;
        private AgentRun run = new AgentRun();
        private @Nullable AgentOutcome reported;
        private FailuresInARow failures;
        private boolean ended;
        /** Whether the last run could not look at the service. */
        private boolean isBlind;
        /** Whether the next run is to follow the current one at once. */
        private boolean isAwaited;
        /** The timer of the next run. */
        private @Nullable Future<?> pause;

        Monitor(long ticket, AgentCall call, Duration interval) {
            this.ticket = ticket;
            this.call = call;
            this.interval = interval;
            failures = FailuresInARow.of(call);
        }

        synchronized void end() {
            ended = true;
            run.cancel();
        }

        synchronized void scheduleNext(Duration rest) {
            if (!ended && !timer.isShutdown()) {
                run = new AgentRun();
                pause = timer.schedule(this::queue, isAwaited ? 0 : rest.toNanos(), TimeUnit.NANOSECONDS);
            }
        }

        /** Runs the monitor now. Does nothing if it is already queued. */
        synchronized void hurry() {
            if (pause != null && pause.cancel(false)) {
                scheduleNext(Duration.ZERO);
            }
        }

        synchronized void again() {
            isAwaited = true;
            hurry();
        }

        private void queue() {
            synchronized (this) {
                isAwaited = false;
            }
            if (!jobs.submit(JobQueue.Kind.MONITOR.of(call), call.resource(), this::perform)) {
                scheduleNext(interval);
            }
        }

        private void perform() {
            AgentRun current;
            synchronized (this) {
                if (ended) {
                    return;
                }
                current = run;
            }
            var started = Posix.bootTime();
            var outcome = RefusedLogins.excused(call, operations.run(call, current));
            var now = Posix.bootTime();
            if (current.isCancelled()) {
                // The resource is paused, or this monitor has ended.
                scheduleNext(interval);
                return;
            }
            if (ResourceTraces.isActive(outcome.code())) {
                // Watch before reporting, so that no exit is missed once the resource is known to run.
                exits.runs(call);
                events.runs(call);
            }
            var rest = operations.rest(call);
            boolean hasLooked = outcome.whyNotRun().isEmpty();
            if (hasLooked || !isBlindOrFailed()) {
                finish(new AgentResult(ticket, counted(outcome), started, now));
            }
            setBlind(!hasLooked);
            scheduleNext(hasLooked || rest.compareTo(AGAIN) < 0 ? rest : AGAIN);
        }

        /** A run that could not look takes back no failure, and its reason is told only once. */
        private synchronized boolean isBlindOrFailed() {
            return isBlind
                    || (reported != null && reported.code().degraded() != failures.expected().degraded());
        }

        private synchronized void setBlind(boolean changed) {
            isBlind = changed;
        }

        private synchronized AgentOutcome counted(AgentOutcome outcome) {
            failures = failures.after(outcome);
            return failures.told(outcome);
        }

        /** Reports under the lock, so that no result follows {@link #end}. */
        private synchronized void finish(AgentResult result) {
            if (!ended && (reported == null || !result.outcome().repeats(reported))) {
                reported = result.outcome();
                report.accept(result);
            }
        }
    }
}
