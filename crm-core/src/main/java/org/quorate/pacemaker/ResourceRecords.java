package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.Element;
import org.quorate.decision.cib.StatusCib;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.OpRecord;
import org.quorate.state.Progress;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work.Run;

/**
 * Writes the history of a resource on a node as {@code lrm_resource}, with the last result of each operation.
 */
final class ResourceRecords {

    private static final int OK = 0;
    private static final int NOT_RUNNING = 7;
    private static final int RUNNING_PROMOTED = 8;
    private static final int DEGRADED_PROMOTED = 191;
    /** The exit code and status of a pending operation. */
    private static final int UNKNOWN = 193;
    private static final int PENDING = -1;
    private static final String NO_TRANSITION = "0:0";

    private final Primitive primitive;
    private final List<Element> records = new ArrayList<>();

    private ResourceRecords(Primitive primitive) {
        this.primitive = primitive;
    }

    /** Empty if the resource has no known state and no pending action on the node. */
    static Optional<Element> element(Primitive primitive, ResourceOnNode known, NodeName node,
            Progress progress) {
        var history = new ResourceRecords(primitive);
        history.add(known);
        history.addPending(node, progress);
        return history.records.isEmpty()
                ? Optional.empty()
                : Optional.of(StatusCib.history(primitive, history.records));
    }

    /**
     * Adds the results, the oldest first. A stopped resource keeps no operations, so it gets a stop or probe
     * entry.
     */
    private void add(ResourceOnNode known) {
        var results = new TreeMap<ActionId, Map.Entry<String, OpRecord>>();
        known.failures().forEach((key, failures) -> results.put(failures.last().action(),
                Map.entry(key, failures.last())));
        known.operations().forEach((key, record) -> results.put(record.action(), Map.entry(key, record)));
        addImplied(known);
        results.values()
                .forEach(result -> add(entry(result.getKey(), result.getValue(), known.activity()),
                        result.getValue(),
                        !result.getValue().equals(known.operations().get(result.getKey()))));
        if (known.activity() instanceof Activity.Inactive) {
            var isStopped = !records.isEmpty();
            records.add(record(isStopped ? "stop_0" : "monitor_0", isStopped ? OK : NOT_RUNNING, 0,
                    isStopped ? OK : NOT_RUNNING, NO_TRANSITION));
        }
    }

    /** Adds a start and a promote that the role implies, if their records are gone. */
    private void addImplied(ResourceOnNode known) {
        var role = switch (known.activity()) {
            case Activity.Active(var active) -> active;
            case Activity.Failing(var failing, _) -> failing;
            case Activity.StopFailed(var left) -> left;
            case Activity.Inactive _,Activity.Unknown _ -> Role.STOPPED;
        };
        var isTold = known.operations().keySet().stream()
                .anyMatch(key -> key.equals("start_0") || key.equals("monitor_0"));
        if (role != Role.STOPPED && !isTold) {
            records.add(record("start_0", OK, 0, OK, NO_TRANSITION));
        }
        if (role == Role.PROMOTED && !known.operations().containsKey("promote_0")
                && !isFoundPromoted(known.operations().get("monitor_0"))) {
            records.add(record("promote_0", OK, 0, OK, NO_TRANSITION));
        }
    }

    private static boolean isFoundPromoted(@Nullable OpRecord probe) {
        return probe != null && (probe.exit() == RUNNING_PROMOTED || probe.exit() == DEGRADED_PROMOTED);
    }

    private static StatusCib.Entry entry(String key, OpRecord record, Activity activity) {
        var entry = new StatusCib.Entry(key, record.exit(), expected(key, record, activity),
                StatusCib.number(record.status()));
        return activity instanceof Activity.Failing(_, var failed) && failed.equals(key)
                && key.equals("monitor_0") ? entry.withoutRulingOut() : entry;
    }

    private static int expected(String key, OpRecord record, Activity activity) {
        if (key.equals("monitor_0")) {
            return NOT_RUNNING;
        }
        return isFoundPromoted(record) && activity instanceof Activity.Active(var role)
                && role == Role.PROMOTED
                        ? RUNNING_PROMOTED
                        : OK;
    }

    private void add(StatusCib.Entry entry, OpRecord record, boolean isPast) {
        var element = record(entry.key(), entry.exit(), entry.status(), entry.expected(),
                record.action().number() + ":" + record.action().transition());
        element = element.with("last-rc-change", Long.toString(record.at().getEpochSecond()))
                .with("exec-time", Long.toString(record.took().toMillis())).with("queue-time", "0");
        if (isPast) {
            element = element.with("id", primitive.id() + "_" + entry.key() + "_last_failure_0");
        }
        records.add(record.exitReason().isEmpty()
                ? element
                : element.with("exit-reason", record.exitReason()));
    }

    /** Adds the action that runs, as the status does. */
    private void addPending(NodeName node, Progress progress) {
        progress.transition().actions().stream().filter(action -> !progress.hasEnded(action))
                .filter(action -> action.work() instanceof Run run && run.resource().equals(primitive.id())
                        && run.node().equals(node) && !run.isRecurring()
                        && action.after().stream().allMatch(progress::hasSucceeded))
                .findFirst().ifPresent(action -> records.add(record(((Run) action.work()).key(), UNKNOWN,
                        PENDING, OK, action.id().number() + ":" + action.id().transition())));
    }

    private Element record(String key, int exit, int status, int expected, String transition) {
        var element = StatusCib.operation(primitive.id() + "_" + key, primitive.id(), records.size() + 1,
                transition, new StatusCib.Entry(key, exit, expected, status));
        return element.with("transition-magic",
                status + ":" + exit + ";" + element.attribute("transition-key", ""));
    }
}
