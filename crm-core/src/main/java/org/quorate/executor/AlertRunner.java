package org.quorate.executor;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.model.Alert;
import org.quorate.model.text.Printable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs alert agents in the background. Each gets its events in order, and one that hangs does not delay the
 * others. Thread-safe.
 */
public final class AlertRunner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AlertRunner.class);
    private static final String PREFIX = "CRM_alert_";
    private static final int AT_ONCE = 16;
    private static final Duration FAILURE_SHOWN = Duration.ofHours(1);
    /** A warning is logged whenever an alert falls that many events behind. */
    private static final int BACKLOG = 20;
    /** The Pacemaker version whose variables we provide. Agents refuse to run without a version. */
    private static final String VERSION = "2.1.5";
    /** Formats the timestamp with date(1) before the agent runs. */
    private static final String STAMPED = "CRM_alert_timestamp=$(date -d \"$1\" \"+$2\");"
            + " export CRM_alert_timestamp; exec \"$0\"";

    private final AgentLauncher launcher;
    private final JobQueue jobs = new JobQueue(AT_ONCE);
    private final AtomicLong sequence = new AtomicLong();
    /** The alert of each event that waits or is being sent. */
    private final Map<AgentRun, String> open = new ConcurrentHashMap<>();
    /**
     * When each alert last failed. A later success proves nothing, because an agent also succeeds when it
     * drops an event as unimportant.
     */
    private final Map<Alert, Long> failedAt = new ConcurrentHashMap<>();

    AlertRunner(AgentLauncher launcher) {
        this.launcher = launcher;
    }

    /** Queues an alert and returns at once. Drops it if 4,096 others are waiting. */
    public void tell(Alert alert, Map<String, String> event, Instant at) {
        var variables = new TreeMap<>(alert.parameters());
        variables.keySet().removeIf(name -> !name.matches("\\w+"));
        event.forEach((name, value) -> variables.put(PREFIX + name, Printable.line(value)));
        variables.put(PREFIX + "version", VERSION);
        variables.put(PREFIX + "recipient", alert.recipient());
        variables.put(PREFIX + "node_sequence", Long.toString(sequence.incrementAndGet()));
        variables.put(PREFIX + "timestamp_epoch", Long.toString(at.getEpochSecond()));
        variables.put(PREFIX + "timestamp_usec", Integer.toString(at.get(ChronoField.MICRO_OF_SECOND)));
        var run = new AgentRun();
        open.put(run, alert.id());
        if (Collections.frequency(open.values(), alert.id()) == BACKLOG) {
            LOG.warn("alert {} is {} events behind; check "
                    + "{}", alert.id(), BACKLOG, Printable.line(alert.path()));
        }
        if (!jobs.submit(JobQueue.Kind.OPERATION, alert.id() + " " + alert.recipient(),
                () -> run(alert, variables, at, run))) {
            open.remove(run);
            LOG.warn("alert {} dropped an event: {} events are already queued", alert.id(), JobQueue.LONGEST);
        }
    }

    /** Drops the events of alerts that are no longer configured. */
    public void keepOnly(Collection<Alert> alerts) {
        failedAt.keySet().retainAll(alerts);
        var ids = alerts.stream().map(Alert::id).toList();
        open.forEach((run, id) -> {
            if (!ids.contains(id)) {
                run.cancel();
            }
        });
    }

    /** The alerts whose agent has failed in the last hour, and that have not been edited since. */
    public List<String> failing() {
        failedAt.values().removeIf(at -> System.nanoTime() - at > FAILURE_SHOWN.toNanos());
        return failedAt.keySet().stream().map(Alert::id).distinct().sorted().toList();
    }

    private void run(Alert alert, Map<String, String> variables, Instant at, AgentRun run) {
        var command = List.of("/bin/sh", "-c", STAMPED, alert.path(), at.toString(),
                alert.meta().getOrDefault("timestamp-format", "%H:%M:%S.%06N"));
        launcher.command(command, variables, alert.timeout(), run).failure(alert.timeout())
                .filter(_ -> !run.isCancelled())
                .ifPresent(why -> {
                    LOG.warn("alert {} failed: {}", alert.id(), Printable.line(why));
                    failedAt.put(alert, System.nanoTime());
                });
        open.remove(run);
    }

    @Override
    public void close() {
        open.keySet().forEach(AgentRun::cancel);
    }
}
