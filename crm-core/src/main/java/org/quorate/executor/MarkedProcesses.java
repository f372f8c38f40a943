package org.quorate.executor;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds processes by the environment mark that every agent has and its children inherit. Thread-safe. */
final class MarkedProcesses {

    private static final String RESOURCE = AgentEnvironment.RESOURCE_MARK + "=";
    /** How long a scan of {@code /proc} is reused. One scan serves any number of resources. */
    private static final Duration GOOD_FOR = Duration.ofMillis(250);

    private final String node;
    private Map<String, Set<Long>> found = Map.of();
    private long foundAt = System.nanoTime() - GOOD_FOR.toNanos();

    MarkedProcesses(String nodeToken) {
        node = AgentEnvironment.NODE_MARK + "=" + nodeToken;
    }

    /** The resource that a process is marked with. */
    Optional<String> resource(long pid) {
        var environment = ProcessTable.environment(pid);
        return environment.contains(node)
                ? environment.stream().filter(variable -> variable.startsWith(RESOURCE))
                        .map(variable -> variable.substring(RESOURCE.length())).findFirst()
                : Optional.empty();
    }

    /** The pids of a resource, from a recent scan. */
    synchronized Set<Long> of(String resource) {
        if (System.nanoTime() - foundAt >= GOOD_FOR.toNanos()) {
            var all = new HashMap<String, Set<Long>>();
            for (var stat : ProcessTable.all()) {
                resource(stat.pid()).ifPresent(
                        mark -> all.computeIfAbsent(mark, _ -> new HashSet<>()).add(stat.pid()));
            }
            found = all;
            foundAt = System.nanoTime();
        }
        return found.getOrDefault(resource, Set.of());
    }
}
