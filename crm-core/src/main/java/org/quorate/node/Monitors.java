package org.quorate.node;

import java.util.List;
import java.util.function.Predicate;
import org.quorate.agent.AgentCall;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.RunningMonitor;
import org.quorate.state.Command;
import org.quorate.state.Frozen;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work.Run;

/**
 * Manages the recurring monitors of this node. An action starts one, and it runs until the state no longer
 * lists it.
 */
final class Monitors {

    /**
     * The sequence numbers per ticket. A restarted monitor has a later ticket, so its numbers are higher than
     * all earlier ones.
     */
    private static final long SEQUENCES = 1_000_000L;

    private Monitors() {}

    static void begin(NodeStep step, Action action, Run run, AgentCall call) {
        cancel(step, monitor -> monitor.resource().equals(run.resource()) && monitor.key().equals(run.key()));
        var ticket = step.ticket();
        put(step, ticket, new RunningMonitor(run.resource(), run.key(), action.id(), 0, List.of()));
        step.add(new NodeEffect.StartMonitor(ticket, call, run.interval()));
    }

    static void cancelOf(NodeStep step, ResourceId resource) {
        cancel(step, monitor -> monitor.resource().equals(resource));
    }

    static void cancel(NodeStep step, ResourceId resource, String key) {
        cancel(step, monitor -> monitor.resource().equals(resource) && monitor.key().equals(key));
    }

    /** Cancels the monitors that the state no longer lists, after a cleanup, a refresh or a reported stop. */
    static void dropUnwanted(NodeStep step) {
        cancel(step, monitor -> {
            var actions = step.state.actions();
            var known = step.cluster().resource(monitor.resource()).on(step.self());
            return !actions.hasSeen(monitor.action()) && !known.operations().containsKey(monitor.key());
        });
    }

    private static void cancel(NodeStep step, Predicate<RunningMonitor> which) {
        var monitors = Frozen.shared(step.state.monitors());
        for (var entry : step.state.monitors().entrySet()) {
            if (which.test(entry.getValue())) {
                monitors = monitors.minus(entry.getKey());
                step.add(new NodeEffect.CancelMonitor(entry.getKey()));
                var actions = step.state.actions();
                if (actions.begun().contains(entry.getValue().action())) {
                    step.state = step.state.withActions(actions.end(entry.getValue().action(), false));
                }
            }
        }
        step.state = step.state.withMonitors(monitors);
    }

    static void reported(NodeStep step, NodeEvent.MonitorReported report) {
        var monitor = step.state.monitors().get(report.ticket());
        if (monitor == null) {
            return;
        }
        if (step.state.actions().begun().contains(monitor.action())) {
            Reports.actionEnded(step,
                    new NodeEvent.ActionEnded(monitor.action(), report.outcome(), report.took()));
            return;
        }
        var record = Reports.record(step, monitor.action(), report.outcome(), report.took(), "");
        put(step, report.ticket(), monitor.changed(record));
    }

    private static void put(NodeStep step, long ticket, RunningMonitor monitor) {
        step.state = step.state.withMonitors(Frozen.shared(step.state.monitors()).plus(ticket, monitor));
    }

    /** Submits each monitor's changes one at a time, once the log has its first result. */
    static void tell(NodeStep step) {
        for (var entry : step.state.monitors().entrySet()) {
            var monitor = entry.getValue();
            if (monitor.waiting().isEmpty() || isOffering(step, monitor) || !hasFirstResult(step, monitor)) {
                continue;
            }
            put(step, entry.getKey(), monitor.sentFirst());
            step.submit(new Command.MonitorChanged(step.self(), step.mine(), monitor.resource(),
                    monitor.key(),
                    entry.getKey() * SEQUENCES + monitor.sent() + 1, monitor.waiting().getFirst(),
                    step.now.wall()));
        }
    }

    /**
     * Whether the log has the first result of this monitor, not of an earlier one. Until then it ignores
     * changes.
     */
    private static boolean hasFirstResult(NodeStep step, RunningMonitor monitor) {
        var last = step.cluster().resource(monitor.resource()).on(step.self()).operations()
                .get(monitor.key());
        return last != null && last.action().equals(monitor.action());
    }

    private static boolean isOffering(NodeStep step, RunningMonitor monitor) {
        return step.state.outbox().open().values().stream()
                .anyMatch(submit -> submit.command() instanceof Command.MonitorChanged changed
                        && changed.resource().equals(monitor.resource())
                        && changed.operation().equals(monitor.key()));
    }
}
