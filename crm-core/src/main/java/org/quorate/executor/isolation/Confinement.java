package org.quorate.executor.isolation;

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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.executor.linux.PidCounters;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;
import org.quorate.executor.tracking.OrphanAgents;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.executor.tracking.ResourceTraces;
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
    /** The limit of a resource's processes that are noted as ancestors. */
    private static final int MOST_ANCESTORS = 64;

    private final Path starts;
    private final Path ancestorNotes;
    private final Path outside;
    private final ResourceCgroups cgroups;
    private final ResourceProcesses processes;
    private final ResourceTraces traces;
    private final EscapedServices escapes;
    /** The top-level processes of each resource. Whatever leaves its group later is found through them. */
    private final Map<String, List<Stat>> ancestors = new ConcurrentHashMap<>();
    /** The processes of each resource that the kernel has refused to move. */
    private final Map<String, List<Long>> unmoved = new ConcurrentHashMap<>();
    private volatile GuardOrders orders = GuardOrders.NONE;

    public Confinement(Path run, ResourceCgroups cgroups, ResourceProcesses processes, ResourceTraces traces,
            EscapedServices escapes) throws IOException {
        starts = Files.createDirectories(run.resolve("starts"));
        ancestorNotes = Files.createDirectories(run.resolve("ancestors"));
        outside = Files.createDirectories(run.resolve("outside"));
        this.cgroups = cgroups;
        this.processes = processes;
        this.traces = traces;
        this.escapes = escapes;
    }

    public void follow(GuardOrders changed) {
        orders = changed;
    }

    /** Runs an agent, and moves what it has brought up or found. */
    public AgentOutcome watch(AgentCall call, Supplier<AgentOutcome> agent) {
        var resource = call.resource();
        if (ResourceTraces.mayBringUp(call) && isWanted(resource)) {
            var counters = begins(resource);
            var outcome = agent.get();
            traces.recordServices(resource);
            noteAncestors(resource);
            if (!escapes.has(resource)) {
                moveIn(resource, counters.map(PidCounters::newerPids).orElse(_ -> true));
                keep(resource);
            }
            return outcome;
        }
        var outcome = agent.get();
        if (call.action() == AgentAction.MONITOR && ResourceTraces.isActive(outcome.code())) {
            keep(resource);
        } else if (call.action() == AgentAction.STOP && outcome.code() == ExitCode.OK) {
            ancestors.remove(resource);
            unmoved.remove(resource);
            List.of(starts, ancestorNotes, outside)
                    .forEach(folder -> AgentOutput.delete(folder.resolve(resource)));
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

    /** Searches if a tracked process is outside, as after a late login or a restart by hand. */
    public void keep(String resource) {
        // What a kill does not end anyway may be another supervisor's, which must keep track of it.
        if (!isWanted(resource) || escapes.has(resource)) {
            return;
        }
        var noted = ancestors.get(resource);
        if (noted == null || !noted.stream().allMatch(OrphanAgents::isThere)) {
            noteAncestors(resource);
        }
        var tracked = new HashSet<>(traces.detached(resource));
        living(resource).map(Stat::pid).forEach(tracked::add);
        escapes.witness(resource).ifPresent(tracked::add);
        unmoved.getOrDefault(resource, List.of()).forEach(tracked::remove);
        if (!tracked.isEmpty() && !cgroups.processes(resource).containsAll(tracked)) {
            moveIn(resource, whereToSearch(noted == null ? List.of() : noted, tracked));
        }
    }

    /** A search of all processes would hold a monitor up for seconds, so only strangers cause one. */
    private static LongPredicate whereToSearch(List<Stat> noted, Set<Long> tracked) {
        var forkedMeanwhile = PidCounters.now().map(PidCounters::newerPids).orElse(_ -> true);
        return ProcessTable.families(noted.stream().filter(OrphanAgents::isThere).map(Stat::pid).toList())
                .filter(family -> family.containsAll(tracked))
                .map(family -> forkedMeanwhile.or(family::contains)).orElse(_ -> true);
    }

    private Stream<Stat> living(String resource) {
        return ancestors.getOrDefault(resource, List.of()).stream().filter(OrphanAgents::isThere);
    }

    /** One that has left the group stays in the note for as long as it lives. */
    private synchronized void noteAncestors(String resource) {
        var found = Stream.concat(living(resource).map(Stat::pid), processes.leaders(resource).stream())
                .distinct().limit(MOST_ANCESTORS).flatMap(pid -> ProcessTable.stat(pid).stream()).toList();
        try {
            if (!found.isEmpty()) {
                GuardianNotes.write(ancestorNotes.resolve(resource),
                        found.stream().map(stat -> stat.pid() + " " + stat.startTicks()).toList());
            }
            ancestors.put(resource, found);
        } catch (IOException e) {
            LOG.error("cannot note processes for the guardian resource={}: {}", resource, e.getMessage());
        }
    }

    private boolean isWanted(String resource) {
        var hold = orders.holds().get(new ResourceId(resource));
        return hold != null && hold.guard().hasDeadline() && cgroups.folder().isPresent();
    }

    private void moveIn(String resource, LongPredicate among) {
        var refused = new HashSet<Long>();
        var known = living(resource).map(Stat::pid).collect(Collectors.toSet());
        var left = processes.outside(resource, known, among);
        for (int round = 0; round < ROUNDS && !refused.containsAll(left); round++) {
            left.stream().filter(pid -> !cgroups.takeIn(resource, pid)).forEach(refused::add);
            noteAncestors(resource);
            left = processes.outside(resource, known, among);
        }
        unmoved.put(resource, left);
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
