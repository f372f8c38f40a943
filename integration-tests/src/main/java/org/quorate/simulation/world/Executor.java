package org.quorate.simulation.world;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.Life;
import org.quorate.simulation.world.SimulatedAgentRun.Purpose;

/** Runs agents for one life of a daemon: one at a time for a resource, in the order given. */
final class Executor {

    /** The outcome of a call on a resource that the guardian has closed. */
    static final AgentOutcome STRUCK = new AgentOutcome.CouldNotRun("closed");

    private static final class Job {

        final AgentCall call;
        final Purpose purpose;
        final BiConsumer<AgentOutcome, Duration> then;
        @Nullable
        SimulatedAgentRun run;
        boolean cancelled;

        Job(AgentCall call, Purpose purpose, BiConsumer<AgentOutcome, Duration> then) {
            this.call = call;
            this.purpose = purpose;
            this.then = then;
        }
    }

    private final Machine machine;
    private final Life life;
    private final SimulatedClosings closings;
    private final Consumer<ResourceId> closed;
    private final Map<String, Queue<Job>> queues = new HashMap<>();
    private final Map<Object, Job> open = new HashMap<>();
    private final Map<Long, Watch> watches = new HashMap<>();

    /** @param closed is told of a resource that the guardian has closed */
    Executor(Machine machine, Life life, Consumer<ResourceId> closed) {
        this.closings = machine.guardian().closings();
        this.closed = closed;
        this.machine = machine;
        this.life = life;
    }

    /** @param key identifies the run until its result is reported */
    void run(Object key, AgentCall call, Purpose purpose, BiConsumer<AgentOutcome, Duration> then) {
        if (call.action() == AgentAction.STOP) {
            endWatches(call.resource());
        }
        var job = new Job(call, purpose, (outcome, took) -> {
            open.remove(key);
            then.accept(outcome, took);
        });
        open.put(key, job);
        enqueue(job);
    }

    private void enqueue(Job job) {
        var queue = queues.computeIfAbsent(job.call.resource(), _ -> new ArrayDeque<>());
        queue.add(job);
        if (queue.size() == 1) {
            begin(job);
        }
    }

    private void begin(Job job) {
        if (job.cancelled) {
            ended(job, new AgentOutcome.CouldNotRun("cancelled"), Duration.ZERO);
            return;
        }
        if (!admits(job.call)) {
            ended(job, STRUCK, Duration.ZERO);
            return;
        }
        machine.world().trace().add(machine,
                () -> "run " + job.call.action().word() + " " + job.call.resource());
        Consumer<AgentOutcome> told = outcome -> life.run(
                () -> ended(job, counted(job.call, outcome),
                        job.run == null ? Duration.ZERO : job.run.took()));
        job.run = SimulatedAgentRun.begin(machine, job.call, job.purpose, told);
    }

    /** Nothing is brought up on a closed resource. Other calls end its pause, once the node knows of it. */
    private boolean admits(AgentCall call) {
        var resource = new ResourceId(call.resource());
        if (!closings.has(resource)) {
            return true;
        }
        if (call.action().activates() && machine.world().seams().startsWhatIsClosed()) {
            return true;
        }
        boolean isUnnoticed = closings.isUnnoticed(resource);
        if (isUnnoticed) {
            closed.accept(resource);
        }
        if (isUnnoticed && !bringsDown(call)) {
            return false;
        }
        closings.awaitEnd(resource);
        closings.noteKilled(resource);
        return !call.action().activates() || !closings.has(resource);
    }

    /**
     * A result counts only if the guardian has not acted meanwhile, or if the resource is down all the same.
     */
    private AgentOutcome counted(AgentCall call, AgentOutcome outcome) {
        var resource = new ResourceId(call.resource());
        if (!closings.isStruck(resource) || machine.world().seams().startsWhatIsClosed()) {
            return outcome;
        }
        closed.accept(resource);
        return bringsDown(call) && outcome.code() == ExitCode.OK ? outcome : STRUCK;
    }

    private static boolean bringsDown(AgentCall call) {
        return call.action() == AgentAction.STOP || call.action() == AgentAction.DEMOTE;
    }

    /** Does what the daemon does after each write of orders, and once a second. */
    void lookForClosed() {
        for (var resource : closings.all()) {
            if (closings.isUnnoticed(resource)) {
                closed.accept(resource);
            } else if (!closings.isStruck(resource)) {
                closings.reopen(resource);
            }
        }
    }

    private void ended(Job job, AgentOutcome outcome, Duration took) {
        machine.world().trace().add(machine,
                () -> "end " + job.call.action().word() + " " + job.call.resource() + " " + outcome.code());
        var queue = queues.getOrDefault(job.call.resource(), new ArrayDeque<>());
        queue.remove(job);
        job.then.accept(outcome, took);
        var next = queue.peek();
        if (next != null && next.run == null) {
            begin(next);
        }
    }

    void cancel(Object key) {
        var job = open.get(key);
        if (job != null) {
            cancel(job);
        }
    }

    private static void cancel(Job job) {
        job.cancelled = true;
        if (job.run != null) {
            job.run.cancel();
        }
    }

    /** A recurring monitor. */
    private static final class Watch {

        final AgentCall call;
        final Duration interval;
        final BiConsumer<AgentOutcome, Duration> report;
        @Nullable
        AgentOutcome last;
        @Nullable
        Job job;
        boolean ended;
        /** Counts suspensions and resumes. What an earlier round has scheduled is void. */
        int round;

        Watch(AgentCall call, Duration interval, BiConsumer<AgentOutcome, Duration> report) {
            this.call = call;
            this.interval = interval;
            this.report = report;
        }
    }

    void watch(long ticket, AgentCall call, Duration interval, BiConsumer<AgentOutcome, Duration> report) {
        var watch = new Watch(call, interval, report);
        watches.put(ticket, watch);
        life.in(interval.toNanos(), () -> look(watch, 0));
    }

    /** Ends the resource's agents, and suspends its monitors. */
    void suspend(ResourceId resource) {
        watchesOf(resource).forEach(watch -> watch.round++);
        var queue = queues.get(resource.value());
        if (queue != null) {
            List.copyOf(queue).reversed().forEach(Executor::cancel);
        }
    }

    /** Runs the resource's monitors now, and then at their intervals. */
    void monitorAtOnce(ResourceId resource) {
        watchesOf(resource).forEach(watch -> look(watch, ++watch.round));
    }

    private List<Watch> watchesOf(ResourceId resource) {
        return watches.values().stream().filter(watch -> watch.call.resource().equals(resource.value()))
                .toList();
    }

    private void look(Watch watch, int round) {
        if (watch.ended || watch.round != round
                || machine.services().isPaused(new ResourceId(watch.call.resource()))) {
            return;
        }
        var job = new Job(watch.call, Purpose.ORDERED, (outcome, took) -> {
            if (watch.ended || watch.round != round) {
                return;
            }
            if (outcome.equals(STRUCK)) {
                life.in(watch.interval.toNanos(), () -> look(watch, round));
                return;
            }
            if (watch.last == null || !outcome.repeats(watch.last)) {
                watch.last = outcome;
                watch.report.accept(outcome, took);
            }
            life.in(watch.interval.toNanos(), () -> look(watch, round));
        });
        watch.job = job;
        enqueue(job);
    }

    void unwatch(long ticket) {
        var watch = watches.remove(ticket);
        if (watch != null) {
            watch.ended = true;
            if (watch.job != null) {
                cancel(watch.job);
            }
        }
    }

    private void endWatches(String resource) {
        for (var entry : List.copyOf(watches.entrySet())) {
            if (entry.getValue().call.resource().equals(resource)) {
                unwatch(entry.getKey());
            }
        }
    }
}
