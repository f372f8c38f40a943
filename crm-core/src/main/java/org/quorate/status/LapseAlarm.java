package org.quorate.status;

import java.util.Map;
import java.util.Optional;

/**
 * Alerts of the lapses that one node sees. A failed network fails several links, and is still one event. So
 * there is an alert only when the worst lapse becomes better or worse.
 *
 * @param told the level of the last alert
 */
public record LapseAlarm(Assessment.Level told) {

    public static final LapseAlarm NONE = new LapseAlarm(Assessment.Level.OK);

    /** A node without quorum has an alert for that, and cannot tell that a lapse is over. */
    public LapseAlarm after(ClusterStatus status) {
        return status.quorum().isQuorate() && !status.touch().catchesUp() && !mayBeANewLink(status)
                ? new LapseAlarm(status.touch().level())
                : this;
    }

    /** An added link carries nothing until the daemons at both of its ends have restarted. */
    private boolean mayBeANewLink(ClusterStatus status) {
        return told == Assessment.Level.OK && status.hasStartingDaemon() && status.touch().lapses()
                .stream().allMatch(lapse -> lapse.kind() == Lapse.Kind.HEARTBEATS_FAIL);
    }

    /** The variables for an alert agent, without the prefix. */
    public Optional<Map<String, String>> event(ClusterStatus status) {
        var level = after(status).told();
        if (level == told) {
            return Optional.empty();
        }
        var verdict = Assessment.of(status);
        var text = verdict.level() == Assessment.Level.OK
                ? "healthy again"
                : (level == Assessment.Level.OK ? "the members are in touch again, but " : "")
                        + verdict.summary() + "; see crm status";
        return Optional.of(Map.of("kind", "lapse", "node", status.source().node(), "rc",
                Integer.toString(level.code()), "desc",
                text));
    }
}
