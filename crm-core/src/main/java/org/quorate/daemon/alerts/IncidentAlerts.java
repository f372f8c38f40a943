package org.quorate.daemon.alerts;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.quorate.agent.ExitCode;
import org.quorate.history.AppliedEntry;
import org.quorate.history.HistoryEvent;
import org.quorate.history.IncidentAlarm;
import org.quorate.membership.NodeName;
import org.quorate.model.Alert;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Fencing;
import org.quorate.state.NodeStatus;

/**
 * Follows the incidents apart from the history, which needs a disk. Every node does that, and one sends their
 * alerts. Any thread may offer events; one thread asks what is due.
 */
final class IncidentAlerts {

    private static final int MOST_WAITING_ENTRIES = 4096;

    private final NodeName self;
    private final IncidentAlarm alarm = new IncidentAlarm();
    private final Queue<Supplier<List<HistoryEvent>>> waiting = new LinkedBlockingQueue<>(
            MOST_WAITING_ENTRIES);
    private final AtomicBoolean hasGap = new AtomicBoolean();

    IncidentAlerts(NodeName self) {
        this.self = self;
    }

    void offer(Supplier<List<HistoryEvent>> events) {
        if (!waiting.offer(events)) {
            hasGap.set(true);
        }
    }

    List<Map<String, String>> due(ClusterState state, Instant steady) {
        for (int count = waiting.size(); count > 0; count--) {
            waiting.remove().get().forEach(alarm::take);
        }
        if (hasGap.getAndSet(false)) {
            alarm.take(HistoryEvent.of(state.position().index(), Instant.now(), HistoryEvent.Kind.GAP, ""));
        }
        return alarm.due(steady).stream().filter(event -> isSender(state, event)).toList();
    }

    boolean isWaiting() {
        return alarm.isWaiting();
    }

    /**
     * The data node that has been a member for longest has seen the most of an incident. A node whose own
     * loss is the news comes last, because its daemon may be new.
     */
    private boolean isSender(ClusterState state, Map<String, String> event) {
        var lost = event.getOrDefault("rsc", "").isEmpty() ? event.get("node") : "";
        return state.nodes().entrySet().stream().filter(node -> node.getValue().isMember())
                .min(Comparator
                        .comparing(
                                (Map.Entry<NodeName, NodeStatus> node) -> node.getKey().value().equals(lost))
                        .thenComparing(node -> node.getValue().traits().kind())
                        .thenComparingLong(node -> node.getValue().changedAt()))
                .filter(node -> node.getKey().equals(self)).isPresent();
    }

    /** Whether one of Pacemaker's events is planned work, or is told by an incident or by another node. */
    boolean isDetail(Alert alert, Map<String, String> event, AppliedEntry entry) {
        var code = event.getOrDefault("rc", "0");
        return alert.takesIncidents() && switch (event.getOrDefault("kind", "")) {
            case "node" -> !isReturn(entry) || !isSender(entry.after(), event);
            case "fencing" -> !isSender(entry.after(), event) || (code.equals("0")
                    ? isLost(entry, event) && alert.wants(Map.of("kind", "incident"))
                    : !Fencing.failures(entry.before(), new NodeName(event.getOrDefault("node", "")))
                            .isEmpty());
            case "resource" -> !"notify".equals(event.get("task"))
                    && !Set.of(ExitCode.DEGRADED, ExitCode.DEGRADED_PROMOTED)
                            .contains(ExitCode.of(Integer.parseInt(code)));
            default -> false;
        };
    }

    private static boolean isReturn(AppliedEntry entry) {
        return entry.command() instanceof Command.NodeJoined joined && wasLost(entry, joined.node());
    }

    private static boolean isLost(AppliedEntry entry, Map<String, String> event) {
        return wasLost(entry, new NodeName(event.getOrDefault("node", "")));
    }

    private static boolean wasLost(AppliedEntry entry, NodeName node) {
        var known = entry.before().nodes().get(node);
        return known != null && !known.isMember() && known.presence() != NodeStatus.Presence.LEFT;
    }
}
