package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves services into their control groups, which su and PAM make them leave. The guardian then needs no
 * search at a deadline (docs/design/isolation.md). A resource without a deadline stays where it is.
 * Thread-safe.
 */
public final class Confinement {

    private static final Logger LOG = LoggerFactory.getLogger(Confinement.class);
    /** The limit of searches in a row. Several are needed, because a process may fork before it is moved. */
    private static final int ROUNDS = 20;

    private final Path starts;
    private final Path outside;
    private final ResourceCgroups cgroups;
    private final ResourceProcesses processes;
    private final ResourceTraces traces;
    private final EscapedServices escapes;
    /** The tracked processes of each resource at its last look. */
    private final Map<String, Set<Long>> seen = new ConcurrentHashMap<>();
    private volatile GuardOrders orders = GuardOrders.NONE;

    Confinement(Path run, ResourceCgroups cgroups, ResourceProcesses processes, ResourceTraces traces,
            EscapedServices escapes) throws IOException {
        starts = Files.createDirectories(run.resolve("starts"));
        outside = Files.createDirectories(run.resolve("outside"));
        this.cgroups = cgroups;
        this.processes = processes;
        this.traces = traces;
        this.escapes = escapes;
    }

    void follow(GuardOrders changed) {
        orders = changed;
    }

    /** Runs an agent, and moves what it has brought up or found. */
    AgentOutcome watch(AgentCall call, Supplier<AgentOutcome> agent) {
        var resource = call.resource();
        if (ResourceTraces.mayBringUp(call) && isWanted(resource)) {
            var counters = begins(resource);
            var outcome = agent.get();
            traces.recordServices(resource);
            moveIn(resource, counters.map(PidCounters::newerPids).orElse(_ -> true));
            keep(resource);
            return outcome;
        }
        var outcome = agent.get();
        if (call.action() == AgentAction.MONITOR && ResourceTraces.isActive(outcome.code())) {
            keep(resource);
        } else if (call.action() == AgentAction.STOP && outcome.code() == ExitCode.OK) {
            seen.remove(resource);
            List.of(starts, outside).forEach(folder -> AgentOutput.delete(folder.resolve(resource)));
        }
        return outcome;
    }

    /** Without this note the guardian searches all processes, and not only the new ones. */
    private Optional<PidCounters> begins(String resource) {
        var counters = PidCounters.now();
        try {
            GuardianNotes.write(starts.resolve(resource), counters.map(PidCounters::text).stream().toList());
        } catch (IOException e) {
            LOG.warn("cannot note a start for the guardian resource={}: {}", resource, e.getMessage());
        }
        return counters;
    }

    /**
     * Searches once if a process that is new among the tracked ones is outside, as after a restart by hand.
     */
    public void keep(String resource) {
        if (!isWanted(resource)) {
            return;
        }
        var tracked = new HashSet<>(traces.detached(resource));
        escapes.witness(resource).ifPresent(tracked::add);
        if (!tracked.equals(seen.put(resource, tracked))
                && !cgroups.processes(resource).containsAll(tracked)) {
            moveIn(resource, _ -> true);
        }
    }

    private boolean isWanted(String resource) {
        var hold = orders.holds().get(new ResourceId(resource));
        return hold != null && hold.guard().hasDeadline() && cgroups.folder().isPresent();
    }

    private void moveIn(String resource, LongPredicate among) {
        var refused = new HashSet<Long>();
        var left = processes.outside(resource, among);
        for (int round = 0; round < ROUNDS && !refused.containsAll(left); round++) {
            left.stream().filter(pid -> !cgroups.takeIn(resource, pid)).forEach(refused::add);
            left = processes.outside(resource, among);
        }
        if (!left.isEmpty()) {
            LOG.warn(
                    "processes stay outside their control group, so a pause becomes a kill, "
                            + "and that takes a search resource={} pids={}",
                    resource, left);
            noteOutside(resource);
        }
    }

    private void noteOutside(String resource) {
        try {
            Files.writeString(outside.resolve(resource), "");
        } catch (IOException e) {
            LOG.error("cannot tell the guardian of them resource={}: {}", resource, e.getMessage());
        }
    }
}
