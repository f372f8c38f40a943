package org.quorate.daemon.alerts;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.status.StatusMaking;
import org.quorate.executor.AlertRunner;
import org.quorate.history.AppliedEntry;
import org.quorate.history.HistoryEvent;
import org.quorate.history.RecordedEvents;
import org.quorate.membership.NodeName;
import org.quorate.model.Alert;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.status.Alarms;
import org.quorate.status.LapseAlarm;

/** Sends the alerts of one daemon: for log entries, and for what it sees in the status. Thread-safe. */
public final class Alerts implements AutoCloseable {

    /** The least time between two looks at the status. */
    private static final Duration REST = Duration.ofMillis(500);
    private static final Duration IDLE = Duration.ofMinutes(10);

    private final String cluster;
    private final NodeName self;
    private final String life;
    private final AlertRunner runner;
    private final IncidentAlerts incidents;
    private volatile boolean closing;

    /** @param life names this run of the daemon */
    public Alerts(String cluster, NodeName self, String life, AlertRunner runner) {
        this.cluster = cluster;
        this.self = self;
        this.life = life;
        this.runner = runner;
        incidents = new IncidentAlerts(self);
    }

    /**
     * Counts only after this daemon has joined. An earlier daemon sent the alerts of the replayed entries.
     */
    public void applied(AppliedEntry entry) {
        var status = entry.after().nodes().get(self);
        if (status != null && status.life().equals(life) && entry.isAccepted()) {
            if (entry.command() instanceof Command.EditConfiguration) {
                runner.keepOnly(Alert.of(entry.after().configuration()));
            }
            var alerts = Alert.of(entry.before().configuration());
            for (var alert : alerts) {
                new AlertEvents(self, entry.before(), entry.after()).of(entry.command()).filter(alert::wants)
                        .forEach(event -> tell(alert, event, entry));
            }
            if (alerts.stream().anyMatch(Alert::takesIncidents)) {
                incidents.offer(() -> RecordedEvents.of(entry));
            }
        }
    }

    /** Takes an event that is in no log entry. */
    public void happened(HistoryEvent event) {
        incidents.offer(() -> List.of(event));
    }

    /** The survivor of a pair fences without the log. */
    public void fencingFailed(ClusterState state, String peer, boolean isRepeated) {
        var event = Map.of("kind", "fencing", "node", peer, "task", "off", "rc", "1", "desc",
                "fence " + peer + " from " + self + ": failed");
        tell(state, event, alert -> isRepeated && alert.takesIncidents());
    }

    private void tell(Alert alert, Map<String, String> event, AppliedEntry entry) {
        var variables = named(event, entry.after());
        if (incidents.isDetail(alert, event, entry)) {
            variables.put("detail", "1");
        }
        runner.tell(alert, variables, entry.command().at());
    }

    private void tell(ClusterState state, Map<String, String> event) {
        tell(state, event, _ -> false);
    }

    private void tell(ClusterState state, Map<String, String> event, Predicate<Alert> isDetailFor) {
        Alert.of(state.configuration()).stream().filter(alert -> alert.wants(event)).forEach(alert -> {
            var variables = named(event, state);
            if (isDetailFor.test(alert)) {
                variables.put("detail", "1");
            }
            runner.tell(alert, variables, Instant.now());
        });
    }

    private Map<String, String> named(Map<String, String> event, ClusterState state) {
        var named = new TreeMap<>(event);
        named.put("cluster", state.configuration().property("cluster-name").orElse(cluster));
        return named;
    }

    /**
     * Follows the status while alerts are configured. It wakes only for a change, or while a trouble is new.
     */
    public void watch(ClusterControl control, Thread.UncaughtExceptionHandler crash) {
        Thread.ofVirtual().name("alarms").uncaughtExceptionHandler(crash).start(() -> {
            var alarms = Alarms.NONE;
            var lapses = LapseAlarm.NONE;
            while (!closing) {
                boolean awaitsDaemon = false;
                long revision = control.view().revision();
                var steady = Instant.EPOCH.plusNanos(System.nanoTime());
                incidents.due(control.state(), steady).forEach(event -> tell(control.state(), event));
                if (Alert.of(control.state().configuration()).isEmpty()) {
                    alarms = Alarms.NONE;
                    lapses = LapseAlarm.NONE;
                } else {
                    var status = StatusMaking.of(control, Instant.now());
                    lapses.event(status).ifPresent(event -> tell(control.state(), event));
                    lapses = lapses.after(status);
                    awaitsDaemon = status.hasStartingDaemon();
                    var step = alarms.step(status, steady);
                    alarms = step.alarms();
                    step.events().forEach(event -> tell(control.state(), event));
                }
                if (!alarms.isWaiting() && !incidents.isWaiting() && !awaitsDaemon) {
                    control.changed(revision, IDLE).toCompletableFuture().join();
                }
                LockSupport.parkNanos(REST.toNanos());
            }
        });
    }

    @Override
    public void close() {
        closing = true;
    }
}
