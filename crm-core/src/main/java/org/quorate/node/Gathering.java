package org.quorate.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.agent.ExitCode;
import org.quorate.agent.Urgency;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Events that wait for more while the executor has a backlog. A step looks at every resource, so a step and a
 * commit for each result would cost more than the agents do.
 *
 * @param untilBootNanos when they are due at the latest
 */
public record Gathering(List<NodeEvent> events, long untilBootNanos) {

    public static final Gathering NONE = new Gathering(List.of(), Long.MAX_VALUE);

    /** With this many actions under way, the executor has enough to do until the next step. */
    static final int BACKLOG = 48;
    static final Duration SHORT = Duration.ofMillis(100);
    /** For expected results, while the cluster only probes and starts, and recovers nothing. */
    static final Duration LONG = Duration.ofMillis(500);

    /** The events for a step, if any, and those that go on waiting. */
    public record Split(List<NodeEvent> due, Gathering waiting) {}

    public Gathering {
        events = List.copyOf(events);
    }

    static boolean hasBacklog(LocalState state) {
        return state.actions().begun().size() >= BACKLOG;
    }

    /** Adds new events. A renewal of the lease never waits: it overtakes a long wait and ends a short one. */
    public Split with(List<NodeEvent> fresh, LocalState state, long now) {
        return with(fresh, state, now, BACKLOG);
    }

    /** The same for an executor that has a backlog with so many actions, as a small simulated one does. */
    public Split with(List<NodeEvent> fresh, LocalState state, long now, int backlog) {
        boolean hasBacklog = state.actions().begun().size() >= backlog;
        if (events.isEmpty() && !hasBacklog) {
            return new Split(fresh, NONE);
        }
        var all = new ArrayList<>(events);
        if (fresh.stream().anyMatch(NodeEvent.Applied.class::isInstance)) {
            all.removeIf(NodeEvent.Applied.class::isInstance);
        }
        all.addAll(fresh);
        if (!hasBacklog || all.size() >= BACKLOG) {
            return new Split(all, NONE);
        }
        var renewals = all.stream().filter(NodeEvent.LeaseHeld.class::isInstance).toList();
        var others = all.stream().filter(event -> !(event instanceof NodeEvent.LeaseHeld)).toList();
        long until = events.isEmpty() && !others.isEmpty() && !isRoutine(state.cluster())
                ? now + SHORT.toNanos()
                : untilBootNanos;
        for (var event : fresh) {
            until = Math.min(until, now + patience(event, state.cluster()).toNanos());
        }
        return others.isEmpty() || until - now <= (renewals.isEmpty() ? 0 : SHORT.toNanos())
                ? new Split(all, NONE)
                : new Split(renewals, new Gathering(others, until));
    }

    private static boolean isRoutine(ClusterState cluster) {
        return cluster.progress().transition().actions().stream()
                .allMatch(action -> action.urgency() == Urgency.USUAL && action.work() instanceof Run run
                        && (run.task() == Task.MONITOR || run.task() == Task.START));
    }

    /** How long the gathering may go on after this event. */
    private static Duration patience(NodeEvent event, ClusterState known) {
        return switch (event) {
            case NodeEvent.ActionEnded ended -> isExpected(ended, known) ? LONG : SHORT;
            case NodeEvent.MonitorReported report -> report.outcome().code() == ExitCode.OK ? LONG : SHORT;
            case NodeEvent.Applied(var newer) -> hasSamePlan(newer, known) ? LONG : SHORT;
            case NodeEvent.Answered _,NodeEvent.LeaseHeld _ -> LONG;
            default -> Duration.ZERO;
        };
    }

    private static boolean isExpected(NodeEvent.ActionEnded ended, ClusterState known) {
        return known.progress().transition().action(ended.action())
                .filter(action -> action.work() instanceof Run run
                        && run.expected() == ended.outcome().code())
                .isPresent();
    }

    private static boolean hasSamePlan(ClusterState newer, ClusterState known) {
        return newer.progress().transition().id() == known.progress().transition().id()
                && newer.cib().equals(known.cib()) && newer.nodes().equals(known.nodes());
    }
}
