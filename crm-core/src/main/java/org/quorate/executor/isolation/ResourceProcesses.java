package org.quorate.executor.isolation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.executor.launch.Keeper;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;
import org.quorate.executor.tracking.OrphanAgents;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.executor.tracking.ResourceTraces;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the processes of resources (docs/design/isolation.md), and kills them for a drill or after the trial
 * of an agent. A process belongs to a resource by control group, environment mark or pid file.
 * So do its descendants and the members of a session that it leads.
 */
public final class ResourceProcesses {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceProcesses.class);
    /** The limit of kill rounds. Several are needed, because a process may fork meanwhile. */
    private static final int ROUNDS = 20;

    private final MarkedProcesses marked;
    private final ResourceCgroups cgroups;
    private final ResourceTraces traces;

    public ResourceProcesses(String nodeToken, ResourceCgroups cgroups, ResourceTraces traces) {
        marked = new MarkedProcesses(nodeToken);
        this.cgroups = cgroups;
        this.traces = traces;
    }

    /**
     * Sends SIGKILL to every process of a resource and returns their number. Waits up to 2 s for them to
     * exit.
     */
    public int kill(String resource) {
        return cgroups.kill(resource) + kill(resource::equals);
    }

    /** Sends SIGKILL to the processes of all resources on this node and returns their number. */
    public int killAll() {
        return cgroups.killAll() + kill(_ -> true);
    }

    /** The pids of a resource's processes, without its keeper. */
    public List<Long> find(String resource) {
        var found = new HashSet<>(cgroups.processes(resource));
        members(resource::equals, Set.of()).forEach(stat -> found.add(stat.pid()));
        return found.stream().filter(pid -> !Keeper.is(pid)).sorted().toList();
    }

    /** The pids in its control group and its pid files. Only a node without groups searches all processes. */
    Set<Long> members(String resource) {
        var pids = new HashSet<>(cgroups.folder().isPresent() ? cgroups.processes(resource) : find(resource));
        pids.addAll(traces.detached(resource));
        return pids;
    }

    /** Any process of the resource that passes the test. All processes are searched only as a last resort. */
    Optional<Stat> any(String resource, Predicate<Stat> test) {
        var isOfService = test.and(stat -> !Keeper.is(stat.pid()));
        return Stream.concat(traces.detached(resource).stream(), cgroups.processes(resource).stream())
                .flatMap(pid -> ProcessTable.stat(pid).stream()).filter(stat -> !stat.isZombie())
                .filter(isOfService).findFirst()
                .or(() -> members(resource::equals, Set.of()).stream().filter(isOfService).findFirst());
    }

    /**
     * The processes of the resource that are not in its control group, among the pids that pass the test.
     *
     * @param known pids of the resource, which may have no other sign of that
     */
    List<Long> outside(String resource, Set<Long> known, LongPredicate among) {
        var scan = marked.among(among);
        var inside = cgroups.processes(resource);
        var own = new HashSet<>(known);
        own.addAll(inside);
        return members(scan, resource::equals, own).stream().map(Stat::pid)
                .filter(pid -> !inside.contains(pid) && isRunning(pid) && !isInAContainer(pid)).toList();
    }

    /** Podman's containers descend from their caller. A move would take their limits from them. */
    private static boolean isInAContainer(long pid) {
        return ProcessTable.groups(pid).contains("libpod")
                && !ProcessTable.groups(ProcessHandle.current().pid()).contains("libpod");
    }

    private static boolean isRunning(long pid) {
        return ProcessTable.stat(pid).filter(stat -> !stat.isZombie()).isPresent();
    }

    /** The resource's top-level processes: those whose parent is its keeper, or does not belong to it. */
    public List<Long> leaders(String resource) {
        var all = cgroups.folder().isPresent() ? cgroups.processes(resource) : marked.of(resource);
        var pids = new HashSet<>(all);
        pids.addAll(traces.detached(resource));
        for (long keeper : topLevel(pids).stream().filter(Keeper::is).toList()) {
            pids.remove(keeper);
            ProcessTable.children(keeper).forEach(pids::add);
        }
        return topLevel(pids);
    }

    /** The running ones among these whose parent is not among them. */
    static List<Long> topLevel(Set<Long> pids) {
        return pids.stream().flatMap(pid -> ProcessTable.stat(pid).stream())
                .filter(stat -> !stat.isZombie() && !pids.contains(stat.parent())).map(Stat::pid).toList();
    }

    private int kill(Predicate<String> resources) {
        var killed = new HashSet<Long>();
        for (int round = 0; round < ROUNDS; round++) {
            var found = members(resources, killed);
            if (found.stream().map(Stat::pid).allMatch(killed::contains)) {
                break;
            }
            found.forEach(stat -> Posix.kill(stat.pid()));
            found.forEach(stat -> killed.add(stat.pid()));
            OrphanAgents.awaitEnd(found);
        }
        if (!killed.isEmpty()) {
            LOG.info("killed processes of resources count={}", killed.size());
        }
        return killed.size();
    }

    /** @param known pids of these resources; one just killed still identifies the children that it started */
    private List<Stat> members(Predicate<String> resources, Set<Long> known) {
        return members(marked.since(System.nanoTime()), resources, known);
    }

    private List<Stat> members(MarkedProcesses.Scan scan, Predicate<String> resources, Set<Long> known) {
        var all = scan.all();
        var pids = new HashSet<>(known);
        pids.addAll(traces.detached(resources));
        scan.marked().forEach((resource, found) -> pids.addAll(resources.test(resource) ? found : Set.of()));
        spread(all, pids);
        pids.remove(ProcessHandle.current().pid());
        return all.stream().filter(stat -> pids.contains(stat.pid())).toList();
    }

    /**
     * Repeatedly adds children, and members of sessions that a marked process leads, until the set is stable.
     */
    private static void spread(List<Stat> all, Set<Long> pids) {
        var added = new ArrayList<Long>();
        do {
            added.clear();
            for (var stat : all) {
                boolean related = pids.contains(stat.parent()) || pids.contains(stat.session());
                if (related && !pids.contains(stat.pid())) {
                    added.add(stat.pid());
                }
            }
            pids.addAll(added);
        } while (!added.isEmpty());
    }
}
