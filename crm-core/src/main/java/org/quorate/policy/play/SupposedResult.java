package org.quorate.policy.play;

import java.time.Duration;
import java.time.Instant;
import org.quorate.cib.Cib;
import org.quorate.model.text.Durations;
import org.quorate.policy.Policy;
import org.quorate.policy.cluster.OperationSpec;
import org.quorate.policy.cluster.Primitive;

/**
 * A result of an operation that an operator adds to the status of a simulation.
 *
 * @param operation an action; {@code probe}; or {@code monitor:INTERVAL} for one monitor among several
 * @param exit the agent's exit code
 */
public record SupposedResult(String resource, String operation, String node, int exit) {

    private static final int NOT_RUNNING = 7;
    private static final int RUNNING_PROMOTED = 8;
    private static final long DEFAULT_INTERVAL_MS = 10_000;

    /** The CIB with the result, and with a higher fail count if it is a failure. The resource must exist. */
    public Cib addTo(Cib cib, Instant now) {
        var cluster = Policy.read(cib, now);
        var primitive = cluster.primitives().stream().filter(one -> ClusterSummary.name(one).equals(resource))
                .findFirst().orElseThrow();
        boolean isMonitor = operation.startsWith("monitor");
        boolean isProbe = operation.equals("probe");
        var task = isMonitor || isProbe ? "monitor" : operation;
        long intervalMs = isMonitor ? intervalMs(primitive) : 0;
        boolean isSuccess = exit == 0 || (isProbe && exit == NOT_RUNNING)
                || (task.equals("monitor") && exit == RUNNING_PROMOTED);
        var traces = new StatusTraces(cluster);
        var result = new InjectedResult(0, task, intervalMs, exit, isSuccess ? exit : 0,
                traces.digest(primitive, task, intervalMs, node));
        traces.of(node).record(primitive, result);
        if (!isSuccess && !isProbe) {
            new FailureCounts(traces.of(node), cluster.options()).count(resource, result);
        }
        return traces.written();
    }

    private long intervalMs(Primitive primitive) {
        return Durations.parse(operation.substring(operation.indexOf(':') + 1)).map(Duration::toMillis)
                .orElseGet(() -> primitive.operations().stream().filter(one -> one.name().equals("monitor"))
                        .mapToLong(OperationSpec::intervalMs).filter(interval -> interval > 0).findFirst()
                        .orElse(DEFAULT_INTERVAL_MS));
    }
}
