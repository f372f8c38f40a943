package org.quorate.executor.isolation;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.folders.Closings;
import org.quorate.executor.folders.Closings.How;
import org.quorate.executor.folders.Closings.Mark;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.operations.Operations;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.executor.tracking.ResourceTraces;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the guardian pause, kill and resume resources, and learns what the guardian has done by itself
 * (docs/design/enforcing.md). Every agent call passes through here, so that none runs in a frozen control
 * group or on a closed resource. The public methods return at once, take effect in the order of their calls,
 * and answer on another thread. Thread-safe.
 */
public final class Pauses {

    /** The outcome of a call that the guardian has cut short, or whose result it may have changed. */
    public static final AgentOutcome STRUCK = new AgentOutcome.CouldNotRun(
            "this node stalled for longer than its lease");

    private static final Logger LOG = LoggerFactory.getLogger(Pauses.class);

    /** What a kill found. */
    public record Killed(int processes, int addresses) {}

    /**
     * Who is told what was not asked for. Both run on any thread and must not block.
     *
     * @param closed gets a resource that the guardian has closed, perhaps several times
     * @param broken gets the reason why a resource cannot be taken down; that request is never answered
     */
    public record Listener(Consumer<ResourceId> closed, Consumer<String> broken) {}

    /** Runs agents for a resume. */
    public interface Agents {

        /** Queues the start. The outcome is reported before the resource's next job begins. */
        void start(AgentCall call, AgentRun run, Consumer<AgentOutcome> ended);

        /** Runs the resource's recurring monitors at once. */
        void monitor(String resource);
    }

    /** The files that the daemon shares with the guardian, and the way to ask it. */
    public record Guarding(PauseRecords records, Closings closings, GuardianRequests requests) {

        public static Guarding of(ExecutorSettings settings) throws IOException {
            var closings = Closings.afterAnotherDaemon(settings.folders().run());
            return new Guarding(PauseRecords.in(settings.folders().run()), closings,
                    new GuardianRequests(closings, GuardianProgram.of(settings)));
        }
    }

    /** A resume that waits for the resource's start. */
    private record Resuming(AgentRun start, Consumer<Boolean> runs) {}

    @FunctionalInterface
    private interface Turn {

        void take() throws IOException;
    }

    private final PauseRecords records;
    private final Closings closings;
    private final ClosedResources closed;
    private final GuardianRequests guardian;
    private final ResourceCgroups cgroups;
    private final ResourceTraces traces;
    private final Agents agents;
    private final Turns turns = new Turns();
    private final Map<String, AgentRun> running = new ConcurrentHashMap<>();
    private final Map<String, Resuming> resuming = new ConcurrentHashMap<>();
    private volatile Listener listener = new Listener(_ -> {}, why -> LOG.error("{}", why));

    public Pauses(Guarding guarding, ResourceCgroups cgroups, ResourceTraces traces, Agents agents) {
        records = guarding.records();
        closings = guarding.closings();
        closed = new ClosedResources(closings, records);
        guardian = guarding.requests();
        this.cgroups = cgroups;
        this.traces = traces;
        this.agents = agents;
    }

    public void tell(Listener changed) {
        listener = changed;
    }

    /** Why this node cannot pause resources; empty if it can. */
    public Optional<String> obstacle() {
        return cgroups.obstacleToFreezing();
    }

    /** Call before the guardian gets new orders. */
    public void expect(GuardOrders changed) {
        closed.expect(changed);
    }

    /** Call when the guardian has these orders. It may have acted on the last ones just before. */
    public void follow(GuardOrders changed) {
        closed.follow(changed);
        look();
    }

    /** Reports what is closed although its hold says that it runs, and clears up after what was given up. */
    public void look() {
        for (var resource : closings.all()) {
            if (closed.isUnnoticed(resource)) {
                report(resource);
            } else if (closed.isDoneWith(resource) || closed.isToBeKilled(resource)) {
                inTurn(resource, () -> clearUp(resource));
            }
        }
    }

    /** The stops of many paused resources would otherwise wait for one kill after the other. */
    private void clearUp(String resource) throws IOException {
        if (closed.isToBeKilled(resource)) {
            killNow(resource);
        } else if (closed.isDoneWith(resource)) {
            closed.reopen(resource);
        }
    }

    /** Call when stops with a deadline begin. Once they are late, no time is left to start a guardian. */
    public void wakeGuardian() {
        Thread.ofVirtual().name("wake-guardian").start(guarded(guardian::wake));
    }

    /** Pauses the resource. If that is not certain, the resource is killed and the answer is false. */
    public void pause(String resource, Consumer<Boolean> isCertain) {
        inTurn(resource, () -> {
            endAgents(resource);
            var marks = guardian.ask(How.PAUSE, resource);
            boolean isPaused = isPaused(resource, marks);
            if (!isPaused) {
                LOG.warn("killed instead of paused resource={} processes={}", resource,
                        killed(resource, marks).processes());
            }
            isCertain.accept(isPaused);
        });
    }

    private boolean isPaused(String resource, List<Mark> marks) {
        return records.has(resource)
                && marks.stream().allMatch(mark -> mark.state() == Closings.State.PAUSED);
    }

    /**
     * Thaws the resource. If it had addresses they are put back, and its start sees to any that are not.
     *
     * @param runs is not called if a pause or a kill comes first, or the guardian has closed it again
     */
    public void resume(AgentCall start, Consumer<Boolean> runs) {
        var resource = start.resource();
        inTurn(resource, () -> {
            if (!guardian.awaitEnd(resource) || !isPaused(resource, closings.marks(resource))) {
                runs.accept(false);
                return;
            }
            guardian.resume(resource);
            if (closings.has(resource) || closed.isTooLateFor(resource)) {
                report(resource);
            } else if (cgroups.isFreezing(resource)) {
                runs.accept(false);
            } else if (traces.hasAddresses(start)) {
                traces.announceAddresses(resource);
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
            if (resuming.remove(resource, resume) && !outcome.equals(STRUCK)) {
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
        agents.monitor(resource);
    }

    /** Kills the resource's agent and processes, and removes its addresses, routes and the like. */
    public CompletableFuture<Killed> kill(String resource) {
        var killed = new CompletableFuture<Killed>();
        inTurn(resource, () -> {
            endAgents(resource);
            killed.complete(killNow(resource));
        });
        return killed;
    }

    private void endAgents(String resource) {
        Optional.ofNullable(resuming.remove(resource)).ifPresent(resume -> resume.start().cancel());
        Optional.ofNullable(running.get(resource)).ifPresent(AgentRun::cancel);
    }

    private Killed killNow(String resource) throws IOException {
        return killed(resource, guardian.ask(How.KILL, resource));
    }

    private Killed killed(String resource, List<Mark> marks) throws IOException {
        traces.killed(resource);
        return closed.killed(resource, marks);
    }

    /**
     * Runs an agent call. A paused resource is killed first, but its recurring monitor is cancelled. The
     * guardian closes a resource before it acts, so a result counts if the resource is still open after it.
     */
    public AgentOutcome run(AgentCall call, AgentRun run, Operations operations) {
        var resource = call.resource();
        turns.now(resource, guarded(() -> admit(call, run)));
        try {
            var outcome = run.isCancelled()
                    ? new AgentOutcome.CouldNotRun("cancelled")
                    : operations.run(call, run);
            boolean isRefused = call.action().activates() && run.isCancelled()
                    && closed.isTooLateFor(resource);
            if (isRefused || closed.isStruck(resource)) {
                report(resource);
                if (!bringsDown(call) || outcome.code() != ExitCode.OK) {
                    run.cancel();
                    return STRUCK;
                }
            }
            if (outcome.code() == (call.action() == AgentAction.STOP ? ExitCode.OK : ExitCode.NOT_RUNNING)) {
                turns.now(resource, () -> dropGroup(resource));
            }
            return outcome;
        } finally {
            running.remove(resource, run);
        }
    }

    private static boolean bringsDown(AgentCall call) {
        return call.action() == AgentAction.STOP || call.action() == AgentAction.DEMOTE;
    }

    /** Otherwise every resource that was ever probed would keep a control group. */
    private void dropGroup(String resource) {
        if (!records.has(resource)) {
            cgroups.removeIfEmpty(resource);
        }
    }

    /** Cancels the run if it must not begin. */
    private void admit(AgentCall call, AgentRun run) throws IOException {
        var resource = call.resource();
        running.put(resource, run);
        if (call.action().activates() && closed.isTooLateFor(resource)) {
            run.cancel();
        }
        var resume = resuming.get(resource);
        boolean isDown = closings.has(resource) || records.has(resource)
                || (!call.isRecurring() && cgroups.isFreezing(resource));
        if (!isDown || run.isCancelled() || (resume != null && resume.start().equals(run))) {
            return;
        }
        boolean isUnnoticed = closed.isUnnoticed(resource);
        if (isUnnoticed) {
            report(resource);
        }
        if (call.isRecurring() || (isUnnoticed && !bringsDown(call))) {
            run.cancel();
            return;
        }
        endPauseFor(call);
        if (resume != null) {
            resuming.remove(resource);
            resume.start().cancel();
            resume.runs().accept(false);
        }
    }

    private void endPauseFor(AgentCall call) throws IOException {
        var resource = call.resource();
        if (guardian.awaitEnd(resource) && !records.has(resource) && !cgroups.isFreezing(resource)) {
            killed(resource, closings.marks(resource).stream().filter(Mark::hasEnded).toList());
        } else {
            LOG.info("killed a paused resource before its {} resource={} processes={}", call.action().word(),
                    resource, killNow(resource).processes());
        }
    }

    private void report(String resource) {
        listener.closed().accept(new ResourceId(resource));
    }

    private void inTurn(String resource, Turn turn) {
        turns.soon(resource, guarded(turn));
    }

    private Runnable guarded(Turn turn) {
        return () -> {
            try {
                turn.take();
            } catch (IOException e) {
                listener.broken().accept("resources cannot be paused or killed: " + e.getMessage());
            }
        };
    }
}
