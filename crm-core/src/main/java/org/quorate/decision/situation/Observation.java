package org.quorate.decision.situation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.agent.ExitCode;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.rules.ResourceOptions.MultipleActive;
import org.quorate.rules.ResourceOptions.Recovery;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Failures;
import org.quorate.state.OpRecord;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.ownership.Claims;
import org.quorate.state.work.Action;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;

/** Reads the history of a resource as if the actions in flight had succeeded. */
final class Observation {

    private final ClusterState state;
    private final List<NodeName> members;
    private final Instant now;
    private final Map<ResourceId, Map<NodeName, List<Action>>> inFlight = new HashMap<>();

    Observation(ClusterState state, List<NodeName> members, List<Action> inFlight, Instant now) {
        this.state = state;
        this.members = members;
        this.now = now;
        for (var action : inFlight) {
            switch (action.work()) {
                case Work.Run run -> add(run.resource(), run.node(), action);
                case Work.Cancel cancel -> add(cancel.resource(), cancel.node(), action);
                case Work.Fence _ -> {
                }
            }
        }
    }

    private void add(ResourceId resource, NodeName node, Action action) {
        inFlight.computeIfAbsent(resource, _ -> new HashMap<>()).computeIfAbsent(node, _ -> new ArrayList<>())
                .add(action);
    }

    History of(ResourceId resource, Recovery recovery) {
        var status = state.resource(resource);
        var onNodes = new TreeMap<NodeName, Observed>();
        for (var node : members) {
            var running = inFlight.getOrDefault(resource, Map.of()).getOrDefault(node, List.of());
            var known = status.on(node);
            var activity = isHealthySecond(resource, known, recovery)
                    ? new Activity.Active(Role.STARTED)
                    : known.activity();
            onNodes.put(node, stillFailing(resource, node, observe(known, activity, running, recovery)));
        }
        return new History(resource, status, onNodes);
    }

    /**
     * The log marks an instance as failing if its probe finds it running beside another owner. For an
     * at-least-one resource that is no failure, and either instance may stay.
     */
    private boolean isHealthySecond(ResourceId resource, ResourceOnNode known, Recovery recovery) {
        return Observed.failedProbe(known).filter(probe -> probe.status() == OpRecord.Status.DONE
                && Set.of(ExitCode.OK, ExitCode.DEGRADED).contains(ExitCode.of(probe.exit()))).isPresent()
                && recovery.multipleActive() == MultipleActive.STOP_UNEXPECTED
                && !Claims.isExclusive(state, resource) && state.configuration().cloneOf(resource).isEmpty();
    }

    private Observed observe(ResourceOnNode known, Activity found, List<Action> running, Recovery recovery) {
        var activity = found;
        var monitors = new TreeSet<String>();
        known.operations().keySet().stream().filter(key -> isRecurring(key) && !wasCancelled(known, key))
                .forEach(monitors::add);
        for (var action : running) {
            switch (action.work()) {
                case Work.Run run -> {
                    activity = after(run, activity);
                    if (run.task() == Work.Task.STOP || run.task() == Work.Task.MIGRATE_TO) {
                        monitors.clear();
                    } else if (run.isRecurring()) {
                        monitors.add(run.key());
                    }
                }
                case Work.Cancel cancel -> monitors.remove(cancel.key());
                case Work.Fence _ -> {
                }
            }
        }
        var failures = FailureHistory.counting(known.failures(), recovery, now);
        return new Observed(known, activity, running, failures, monitors);
    }

    /**
     * A demote does not mend a failed instance, although the log then records it as unpromoted. It stays
     * failed until the stop that was planned for that failure, unless the failure is cleaned up.
     */
    private Observed stillFailing(ResourceId resource, NodeName node, Observed observed) {
        if (observed.failures().isEmpty()
                || !observed.activity().equals(new Activity.Active(Role.UNPROMOTED))
                || observed.inFlight().stream().anyMatch(action -> isStop(action, node))
                || state.progress().transition().with(resource).stream()
                        .noneMatch(action -> isStop(action, node) && !state.progress().hasEnded(action)
                                && action.reason().kind() == Reason.Kind.FAILED)) {
            return observed;
        }
        var start = observed.known().operations().get("start_0");
        return observed.failures().entrySet().stream()
                .filter(entry -> !entry.getKey().equals(Failures.MANUAL))
                .filter(entry -> start == null
                        || entry.getValue().last().action().compareTo(start.action()) > 0)
                .max(Comparator.comparing(entry -> entry.getValue().last().action()))
                .map(entry -> new Observed(observed.known(),
                        new Activity.Failing(Role.UNPROMOTED, entry.getKey()), observed.inFlight(),
                        observed.failures(), observed.monitors()))
                .orElse(observed);
    }

    private static boolean isStop(Action action, NodeName node) {
        return action.work() instanceof Work.Run run && run.task() == Work.Task.STOP
                && run.node().equals(node);
    }

    private static Activity after(Work.Run run, Activity before) {
        return switch (run.task()) {
            case START, PROMOTE, DEMOTE, MIGRATE_FROM -> new Activity.Active(run.role());
            case STOP, MIGRATE_TO -> new Activity.Inactive();
            case MONITOR, NOTIFY, RELOAD -> before;
        };
    }

    /**
     * A stop cancels the monitors even if it fails, and the log keeps their records then. If a later probe
     * finds the resource running after all, it needs them anew.
     */
    private static boolean wasCancelled(ResourceOnNode known, String key) {
        var monitor = known.operations().get(key);
        var stop = known.operations().get("stop_0");
        var probe = known.operations().get("monitor_0");
        return monitor != null && stop != null && probe != null
                && monitor.action().compareTo(stop.action()) < 0
                && stop.action().compareTo(probe.action()) < 0;
    }

    private static boolean isRecurring(String key) {
        return key.startsWith("monitor_") && !key.equals("monitor_0");
    }
}
