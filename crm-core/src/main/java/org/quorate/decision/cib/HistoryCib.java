package org.quorate.decision.cib;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.Element;
import org.quorate.decision.situation.Definitions;
import org.quorate.decision.situation.FailureResponse;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.Observed;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.policy.operation.Digests;
import org.quorate.state.Activity;
import org.quorate.state.Failures;
import org.quorate.state.OpRecord;

/**
 * Writes the state of a resource on a node as an operation history. The unexpired failures come first, then
 * the operations that lead to its current role, then the failure that it has not recovered from. The entries
 * have no times, because expired failures are left out.
 */
final class HistoryCib {

    private static final int OK = 0;
    private static final int ERROR = 1;
    private static final int NOT_RUNNING = 7;
    private static final int LAST_ORDINARY = 7;

    private final ResourceId resource;
    /** The operations that ran with an outdated definition. */
    private final Set<String> stale;
    private final boolean isReloadable;
    private final List<Element> operations = new ArrayList<>();

    /** If the agent of a resource that is not promotable reports it as promoted, it counts as started. */
    private final boolean isPromotable;

    private HistoryCib(Situation situation, NodeView node, ResourceView resource) {
        this.resource = resource.id();
        stale = Definitions.stale(situation, resource, node);
        isReloadable = stale.contains("start_0") && Definitions.isReloadable(situation, resource, node);
        isPromotable = situation.configuration().cloneOf(resource.id()).filter(Resource.Clone::isPromotable)
                .isPresent();
    }

    static Element element(Situation situation, NodeView node, ResourceView resource, Observed observed) {
        var history = new HistoryCib(situation, node, resource);
        var current = unrecoveredFailure(resource, observed);
        observed.failures().entrySet().stream()
                .filter(entry -> resource.onFail(entry.getKey()) != FailureResponse.IGNORE
                        && !entry.getKey().equals(current) && !entry.getKey().equals(Failures.MANUAL))
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(failure -> failure.at())))
                .forEach(entry -> history.fail(entry.getKey(), entry.getValue().last()));
        history.settle(observed);
        history.addMonitors(observed, current);
        if (!current.isEmpty()) {
            var failure = observed.failures().get(current);
            history.fail(current, failure == null
                    ? observed.known().operations().get(current)
                    : failure.last());
        }
        if (observed.activity().equals(new Activity.Failing(Role.UNPROMOTED, "promote_0"))) {
            // The instance has been demoted since. Policy takes a failed promote for the promoted role.
            history.add("demote_0", OK, OK, 0);
        }
        return StatusCib.history(resource.primitive(), history.operations);
    }

    /** The failed operation that the resource must recover from; empty if there is none. */
    private static String unrecoveredFailure(ResourceView resource, Observed observed) {
        return switch (observed.activity()) {
            case Activity.Failing(_, var key) -> resource.onFail(key) == FailureResponse.IGNORE ? "" : key;
            case Activity.StopFailed _ -> "stop_0";
            case Activity.Active _,Activity.Inactive _,Activity.Unknown _ -> "";
        };
    }

    private void settle(Observed observed) {
        if (observed.role().isEmpty()) {
            if (operations.isEmpty()) {
                add("monitor_0", NOT_RUNNING, NOT_RUNNING, 0);
            } else {
                add("stop_0", OK, OK, 0);
            }
            return;
        }
        add("start_0", OK, OK, 0);
        if (isPromotable && observed.role().filter(role -> role == Role.PROMOTED).isPresent()) {
            add("promote_0", OK, OK, 0);
        }
    }

    /** Adds the recurring monitors, except the one that has just failed. */
    private void addMonitors(Observed observed, String current) {
        if (observed.isActive()) {
            observed.monitors().stream().filter(key -> !key.equals(current)).sorted()
                    .forEach(key -> add(key, OK, OK, 0));
        }
    }

    /**
     * Adds a failure. A resource that was found running where it should not be counts as failed, although the
     * monitor succeeded. So does one that may run but that its agent could not check, whatever the probe's
     * exit code (docs/design/leases.md).
     */
    private void fail(String key, @Nullable OpRecord record) {
        if (key.startsWith("migrate_")) {
            // A failed migration is recovered like any other failure. It is never resumed.
            add("monitor_0", ERROR, NOT_RUNNING, 0);
            return;
        }
        var exit = record == null || isNoError(record.exit()) ? ERROR : record.exit();
        var ended = record == null ? OpRecord.Status.DONE : record.status();
        var status = ended == OpRecord.Status.COULD_NOT_RUN ? 0 : StatusCib.number(ended);
        var isProbe = key.equals("monitor_0");
        var entry = new StatusCib.Entry(key, exit, isProbe ? NOT_RUNNING : OK, status);
        add(isProbe ? entry.withoutRulingOut() : entry);
    }

    private static boolean isNoError(int exit) {
        return exit == OK || exit > LAST_ORDINARY;
    }

    private void add(String key, int exit, int expected, int status) {
        add(new StatusCib.Entry(key, exit, expected, status));
    }

    private void add(StatusCib.Entry entry) {
        var call = operations.size() + 1;
        var id = resource + "-" + call + (entry.exit() == entry.expected() ? "" : "_last_failure_0");
        operations.add(StatusCib.operation(id, resource, call, call + ":0", entry).with(Digests.DEFINITION,
                definition(entry.key())));
    }

    private String definition(String key) {
        if (!stale.contains(key)) {
            return Digests.SAME;
        }
        return isReloadable && key.equals("start_0") ? Digests.RELOADABLE : Digests.CHANGED;
    }
}
