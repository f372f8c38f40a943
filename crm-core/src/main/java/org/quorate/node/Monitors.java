package org.quorate.node;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.agent.AgentCall;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.RunningMonitor;
import org.quorate.state.Action;
import org.quorate.state.Command;
import org.quorate.state.Work.Run;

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

    static void begin(NodeStep turn, Action action, Run run, AgentCall call) {
        cancel(turn, monitor -> monitor.resource().equals(run.resource()) && monitor.key().equals(run.key()));
        var ticket = turn.ticket();
        var monitors = new TreeMap<>(turn.state.monitors());
        monitors.put(ticket, new RunningMonitor(run.resource(), run.key(), action.id(), 0, List.of()));
        turn.state = turn.state.withMonitors(monitors);
        turn.add(new NodeEffect.StartMonitor(ticket, call, run.interval()));
    }

    static void cancelOf(NodeStep turn, ResourceId resource) {
        cancel(turn, monitor -> monitor.resource().equals(resource));
    }

    static void cancel(NodeStep turn, ResourceId resource, String key) {
        cancel(turn, monitor -> monitor.resource().equals(resource) && monitor.key().equals(key));
    }

    /** Cancels the monitors that the state no longer lists, after a cleanup, a refresh or a reported stop. */
    static void dropUnwanted(NodeStep turn) {
        cancel(turn, monitor -> {
            var actions = turn.state.actions();
            var known = turn.cluster().resource(monitor.resource()).on(turn.self());
            return !actions.hasSeen(monitor.action()) && !known.operations().containsKey(monitor.key());
        });
    }

    private static void cancel(NodeStep turn, Predicate<RunningMonitor> which) {
        var before = turn.state.monitors();
        var monitors = new TreeMap<>(before);
        // Iterate over the unchanged map, because a removal can change the content of a TreeMap entry.
        for (var entry : before.entrySet()) {
            if (which.test(entry.getValue())) {
                monitors.remove(entry.getKey());
                turn.add(new NodeEffect.CancelMonitor(entry.getKey()));
                var actions = turn.state.actions();
                if (actions.begun().contains(entry.getValue().action())) {
                    turn.state = turn.state.withActions(actions.end(entry.getValue().action(), false));
                }
            }
        }
        turn.state = turn.state.withMonitors(monitors);
    }

    static void reported(NodeStep turn, NodeEvent.MonitorReported report) {
        var monitor = turn.state.monitors().get(report.ticket());
        if (monitor == null) {
            return;
        }
        if (turn.state.actions().begun().contains(monitor.action())) {
            Reports.actionEnded(turn,
                    new NodeEvent.ActionEnded(monitor.action(), report.outcome(), report.took()));
            return;
        }
        var record = Reports.record(turn, monitor.action(), report.outcome(), report.took(), "");
        put(turn, report.ticket(), monitor.changed(record));
    }

    private static void put(NodeStep turn, long ticket, RunningMonitor monitor) {
        var monitors = new TreeMap<>(turn.state.monitors());
        monitors.put(ticket, monitor);
        turn.state = turn.state.withMonitors(monitors);
    }

    /** Submits each monitor's changes one at a time, once the log has its first result. */
    static void tell(NodeStep turn) {
        for (var entry : turn.state.monitors().entrySet()) {
            var monitor = entry.getValue();
            if (monitor.waiting().isEmpty() || isOffering(turn, monitor) || !hasFirstResult(turn, monitor)) {
                continue;
            }
            put(turn, entry.getKey(), monitor.sentFirst());
            turn.submit(new Command.MonitorChanged(turn.self(), turn.mine(), monitor.resource(),
                    monitor.key(),
                    entry.getKey() * SEQUENCES + monitor.sent() + 1, monitor.waiting().getFirst(),
                    turn.now.wall()));
        }
    }

    /**
     * Whether the log has the first result of this monitor, not of an earlier one. Until then it ignores
     * changes.
     */
    private static boolean hasFirstResult(NodeStep turn, RunningMonitor monitor) {
        var last = turn.cluster().resource(monitor.resource()).on(turn.self()).operations()
                .get(monitor.key());
        return last != null && last.action().equals(monitor.action());
    }

    private static boolean isOffering(NodeStep turn, RunningMonitor monitor) {
        return turn.state.outbox().open().values().stream()
                .anyMatch(submit -> submit.command() instanceof Command.MonitorChanged changed
                        && changed.resource().equals(monitor.resource())
                        && changed.operation().equals(monitor.key()));
    }
}
