package org.quorate.pacemaker;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.agent.ExitCode;
import org.quorate.model.Score;
import org.quorate.policy.cluster.HistoryEntry;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.faults.FailCounts;

/**
 * The recorded operations of one resource on one node.
 *
 * @param count the fail count
 * @param lastFailure the epoch if there is none
 */
record PastOperations(Primitive resource, Node node, List<HistoryEntry> entries, Score count,
        Instant lastFailure) {

    private static final Set<ExitCode> FINDINGS = Set.of(ExitCode.OK, ExitCode.NOT_RUNNING,
            ExitCode.PROMOTED);
    private static final Set<ExitCode> REFUSALS = Set.of(ExitCode.ARGS, ExitCode.NOT_INSTALLED);
    private static final Map<Integer, String> STATUSES = Map.of(-1, "pending", 0, "complete", 1, "Cancelled",
            2,
            "Timed Out", 3, "NOT SUPPORTED", 4, "Error", 7, "Not installed");

    /** Those of the nodes and resources to show, node by node. */
    static List<PastOperations> of(Report report, MonitorView display) {
        var counts = new FailCounts(report.cluster());
        var all = new ArrayList<PastOperations>();
        for (var primitive : report.cluster().primitives()) {
            primitive.history().stream()
                    .filter(recorded -> display.shows(primitive) && display.shows(recorded.node()))
                    .forEach(recorded -> all
                            .add(new PastOperations(primitive, recorded.node(), recorded.entries(),
                                    counts.recorded(primitive, recorded.node()),
                                    counts.last(primitive, recorded.node()))));
        }
        all.sort(Comparator.comparing(PastOperations::node));
        return all;
    }

    String name() {
        return Report.name(resource);
    }

    int threshold() {
        return resource.migrationThreshold() == 0 ? Score.INFINITY.value() : resource.migrationThreshold();
    }

    boolean hasFailed() {
        return count.value() != 0;
    }

    /**
     * The last failure of each operation. A probe that finds the resource, or finds nothing, has not failed.
     */
    List<HistoryEntry> failures() {
        var failures = new LinkedHashMap<String, HistoryEntry>();
        for (var entry : entries) {
            boolean isOrdinary = entry.status() == 0 && (entry.exit() == entry.expectedExit()
                    || (isProbe(entry) && FINDINGS.contains(ExitCode.of(entry.exit()))));
            if (!entry.isPending() && !isOrdinary && (resource.status().isFailed() || !isRefusal(entry))
                    && entry.expectedExit() >= 0) {
                failures.put(key(entry), entry);
            }
        }
        return List.copyOf(failures.values());
    }

    /** Why the agent could not probe the resource on one of those nodes, as when its software is missing. */
    static Optional<String> refusal(ScheduledResource resource, Predicate<Node> where) {
        return resource.primitives().stream().flatMap(primitive -> primitive.history().stream())
                .filter(recorded -> where.test(recorded.node()))
                .flatMap(recorded -> recorded.entries().stream())
                .filter(PastOperations::isRefusal).findFirst().map(PastOperations::exit);
    }

    /** That is no failure: the resource need not be able to run on every node. */
    private static boolean isRefusal(HistoryEntry entry) {
        return isProbe(entry) && REFUSALS.contains(ExitCode.of(entry.exit()));
    }

    /** Those of the instance that runs now, and those under way. */
    List<HistoryEntry> sinceStart() {
        int start = Math.max(0, entries.stream().map(HistoryEntry::task).toList().lastIndexOf("start"));
        return entries.stream().skip(start)
                .filter(entry -> entry.isPending() || resource.active().contains(node)).toList();
    }

    String key(HistoryEntry entry) {
        return name() + "_" + entry.task() + "_" + entry.intervalMs();
    }

    static String exit(HistoryEntry entry) {
        var code = ExitCode.of(entry.exit());
        if (code.number() != entry.exit()) {
            return "unknown";
        }
        return code == ExitCode.DEGRADED ? "OCF_DEGRADED" : code.text();
    }

    static String status(HistoryEntry entry) {
        return STATUSES.getOrDefault(entry.status(), "UNKNOWN!");
    }

    static String detail(HistoryEntry entry, String name, String otherwise) {
        return entry.detail().xml().attribute(name, otherwise);
    }

    /** A probe has a name of its own. */
    static String task(HistoryEntry entry) {
        return isProbe(entry) ? "probe" : entry.task();
    }

    private static boolean isProbe(HistoryEntry entry) {
        return entry.task().equals("monitor") && entry.intervalMs() == 0;
    }
}
