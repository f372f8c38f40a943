package org.quorate.executor;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses, resumes and kills resources without their agents (docs/design/isolation.md). Every agent call
 * passes through here, so that none runs in a frozen control group. The public methods return at once, take
 * effect in the order of their calls, and answer on another thread. Thread-safe.
 */
public final class Pauses {

    private static final Logger LOG = LoggerFactory.getLogger(Pauses.class);
    /** The limits of the wait for the kernel to confirm a freeze. */
    private static final Duration SHORTEST_FREEZE = Duration.ofMillis(20);
    private static final Duration LONGEST_FREEZE = Duration.ofSeconds(1);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(5);

    /** What a kill found. */
    public record Killed(int processes, int addresses) {}

    /** Runs agents for a resume. */
    interface Agents {

        /** Queues the start. The outcome is reported before the resource's next job begins. */
        void start(AgentCall call, AgentRun run, Consumer<AgentOutcome> ended);

        /** Runs the resource's recurring monitors at once. */
        void monitor(String resource);
    }

    /** A resume that waits for the resource's start. */
    private record Resuming(AgentRun start, Consumer<Boolean> runs) {}

    private final PauseRecords records;
    private final ResourceCgroups cgroups;
    private final ResourceProcesses processes;
    private final ResourceTraces traces;
    private final Agents agents;
    private final Turns turns = new Turns();
    private final Map<String, AgentRun> running = new ConcurrentHashMap<>();
    private final Map<String, Resuming> resuming = new ConcurrentHashMap<>();
    /** The resources that this daemon has paused. */
    private final Set<String> paused = ConcurrentHashMap.newKeySet();
    private volatile GuardOrders orders = GuardOrders.NONE;

    Pauses(PauseRecords records, ResourceCgroups cgroups, ResourceProcesses processes, ResourceTraces traces,
            Agents agents) {
        this.records = records;
        this.cgroups = cgroups;
        this.processes = processes;
        this.traces = traces;
        this.agents = agents;
    }

    /** Why this node cannot pause resources; empty if it can. */
    public Optional<String> obstacle() {
        return cgroups.obstacleToFreezing();
    }

    void follow(GuardOrders changed) {
        orders = changed;
    }

    /** Pauses the resource. If that is not certain, it kills the resource and answers false. */
    public void pause(String resource, Consumer<Boolean> isCertain) {
        turns.soon(resource, () -> {
            endAgents(resource);
            var doubt = freeze(resource);
            if (doubt.isPresent()) {
                var killed = killNow(resource);
                LOG.warn("killed instead of paused resource={} why=\"{}\" processes={}", resource,
                        doubt.get(),
                        killed.processes());
            }
            isCertain.accept(doubt.isEmpty());
        });
    }

    /** Returns why the pause is not certain, if so. */
    private Optional<String> freeze(String resource) {
        try {
            paused.add(resource);
            records.add(resource);
            var limit = timeToFreeze(resource);
            long until = System.nanoTime() + limit.toNanos();
            boolean isFrozen = cgroups.freeze(resource, limit);
            // Only now is it certain that no agent adds an address any more.
            traces.withdrawAddresses(resource);
            return isFrozen
                    ? escaped(resource, until)
                            .map(pid -> "process " + pid + " is outside its control group")
                    : Optional.of("the kernel did not confirm the freeze in time");
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** A process that stays outside. A monitor that is just being started or killed is outside briefly. */
    private Optional<Long> escaped(String resource, long until) {
        var outside = processes.escaped(resource);
        while (outside.isPresent() && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
            outside = processes.escaped(resource);
        }
        return outside;
    }

    /** Half of the time until the guardian acts. The other half is for killing. */
    private Duration timeToFreeze(String resource) {
        var now = orders;
        var hold = now.holds().get(new ResourceId(resource));
        long left = (hold == null ? Hold.NEVER : hold.guardianAt(now.base())) - Posix.bootTime().toNanos();
        return Duration.ofNanos(Math.clamp(left / 2, SHORTEST_FREEZE.toNanos(), LONGEST_FREEZE.toNanos()));
    }

    /**
     * Thaws the resource. If it had addresses they are put back, and its start sees to any that are not.
     *
     * @param runs is not called if a pause or a kill comes first
     */
    public void resume(AgentCall start, Consumer<Boolean> runs) {
        var resource = start.resource();
        turns.soon(resource, () -> {
            if (!records.has(resource) || !cgroups.thaw(resource)) {
                runs.accept(false);
            } else if (traces.hasAddresses(start)) {
                traces.restoreAddresses(resource);
                startAgain(start, new Resuming(new AgentRun(), runs));
            } else {
                endPause(resource);
                runs.accept(true);
            }
        });
    }

    private void startAgain(AgentCall start, Resuming resume) {
        var resource = start.resource();
        resuming.put(resource, resume);
        agents.start(start, resume.start(), outcome -> turns.soon(resource, () -> {
            if (resuming.remove(resource, resume)) {
                endPause(resource);
                if (outcome.code() != ExitCode.OK) {
                    LOG.warn("cannot resume resource={} start={}", resource, outcome);
                }
                resume.runs().accept(outcome.code() == ExitCode.OK);
            }
        }));
    }

    private void endPause(String resource) {
        records.remove(resource);
        paused.remove(resource);
        agents.monitor(resource);
    }

    /** Kills the resource's agent and processes, and removes its addresses, routes and the like. */
    public CompletableFuture<Killed> kill(String resource) {
        var killed = new CompletableFuture<Killed>();
        turns.soon(resource, () -> {
            endAgents(resource);
            killed.complete(killNow(resource));
        });
        return killed;
    }

    private void endAgents(String resource) {
        Optional.ofNullable(resuming.remove(resource)).ifPresent(resume -> resume.start().cancel());
        Optional.ofNullable(running.get(resource)).ifPresent(AgentRun::cancel);
    }

    /** A frozen process dies without running again. The group is thawed afterwards, for the agent. */
    private Killed killNow(String resource) {
        var killed = new Killed(processes.kill(resource), traces.removeAddresses(resource));
        traces.removeKernelState(resource);
        cgroups.thaw(resource);
        records.remove(resource);
        paused.remove(resource);
        return killed;
    }

    /** Runs an agent call. A paused resource is killed first, but its recurring monitor is cancelled. */
    AgentOutcome run(AgentCall call, AgentRun run, Operations operations) {
        turns.now(call.resource(), () -> admit(call, run));
        try {
            var outcome = run.isCancelled() && records.has(call.resource())
                    ? new AgentOutcome.CouldNotRun("cancelled")
                    : operations.run(call, run);
            if (outcome.code() == (call.action() == AgentAction.STOP ? ExitCode.OK : ExitCode.NOT_RUNNING)) {
                turns.now(call.resource(), () -> dropGroup(call.resource()));
            }
            return outcome;
        } finally {
            running.remove(call.resource(), run);
        }
    }

    /** Otherwise every resource that was ever probed would keep a control group. */
    private void dropGroup(String resource) {
        if (!records.has(resource)) {
            cgroups.removeIfEmpty(resource);
        }
    }

    private void admit(AgentCall call, AgentRun run) {
        var resource = call.resource();
        running.put(resource, run);
        var resume = resuming.get(resource);
        boolean isPaused = records.has(resource) || (!call.isRecurring() && cgroups.isFreezing(resource));
        if (!isPaused || run.isCancelled() || (resume != null && resume.start().equals(run))) {
            return;
        }
        if (call.isRecurring() && isKnownAsPaused(resource)) {
            run.cancel();
            return;
        }
        var killed = killNow(resource);
        LOG.info("killed a paused resource before its {} resource={} processes={}", call.action().word(),
                resource, killed.processes());
        if (resume != null) {
            resuming.remove(resource);
            resume.start().cancel();
            resume.runs().accept(false);
        }
    }

    /**
     * False if the guardian paused it just as this daemon gave its first orders. Nobody would resume it, so
     * its monitor must fail.
     */
    private boolean isKnownAsPaused(String resource) {
        var hold = orders.holds().get(new ResourceId(resource));
        return paused.contains(resource) || hold == null || hold.stage() != Hold.Stage.RUNNING;
    }
}
