package org.quorate.executor.isolation;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import org.quorate.executor.launch.AgentEnvironment;
import org.quorate.executor.linux.ProcessTable;

/** Finds processes by the environment mark that every agent has and its children inherit. Thread-safe. */
final class MarkedProcesses {

    private static final String RESOURCE = AgentEnvironment.RESOURCE_MARK + "=";
    /** How long a scan of {@code /proc} is reused. One scan serves any number of resources. */
    private static final Duration GOOD_FOR = Duration.ofMillis(250);

    private final String node;
    private Scan last = new Scan(System.nanoTime() - 2 * GOOD_FOR.toNanos(), List.of(), Map.of());

    /**
     * All processes, and the marked ones by resource.
     *
     * @param begun by {@link System#nanoTime}
     */
    record Scan(long begun, List<ProcessTable.Stat> all, Map<String, Set<Long>> marked) {}

    MarkedProcesses(String nodeToken) {
        node = AgentEnvironment.NODE_MARK + "=" + nodeToken;
    }

    /** The resource that a process is marked with. */
    private Optional<String> resource(long pid) {
        var environment = ProcessTable.environment(pid);
        return environment.contains(node)
                ? environment.stream().filter(variable -> variable.startsWith(RESOURCE))
                        .map(variable -> variable.substring(RESOURCE.length())).findFirst()
                : Optional.empty();
    }

    /** The pids of a resource, from a recent scan. */
    Set<Long> of(String resource) {
        return since(System.nanoTime() - GOOD_FOR.toNanos()).marked().getOrDefault(resource, Set.of());
    }

    /** A scan that began at that {@link System#nanoTime} or later. Callers that wait together share one. */
    synchronized Scan since(long earliest) {
        if (last.begun() - earliest < 0) {
            last = among(_ -> true);
        }
        return last;
    }

    /** A new scan of the processes whose pids pass the test. */
    Scan among(LongPredicate pids) {
        long begun = System.nanoTime();
        var all = ProcessTable.among(pids);
        var marked = new HashMap<String, Set<Long>>();
        for (var stat : all) {
            resource(stat.pid())
                    .ifPresent(mark -> marked.computeIfAbsent(mark, _ -> new HashSet<>()).add(stat.pid()));
        }
        return new Scan(begun, all, marked);
    }
}
