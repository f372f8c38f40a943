package org.quorate.history;

import org.quorate.history.HistoryEvent.Kind;
import org.quorate.model.text.Durations;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ownership.Owners;

/** The event of a report about delays, which names a change of the failure detection and its reason. */
final class DetectionMark {

    private DetectionMark() {}

    static HistoryEvent of(AppliedEntry entry) {
        var from = detection(entry.before());
        var to = detection(entry.after());
        var change = " from " + from + " to " + to + ": ";
        if (entry.command() instanceof Command.StallsReported(var node, var stall, _, _)) {
            return event(entry, Kind.NODE, "failure-detection rises" + change + "the daemon of " + node
                    + " has lost its lease twice within an hour, and stood still for up to "
                    + stall.toMillis() + " ms").on(node);
        }
        return from.equals(to)
                ? event(entry, Kind.ROUTINE, "a node has reported its delays of the last week")
                : event(entry, Kind.NODE,
                        "failure-detection falls" + change + "every member's delays of a week fit that");
    }

    private static String detection(ClusterState state) {
        return Durations.text(Owners.timings(state.configuration()).failureDetection());
    }

    private static HistoryEvent event(AppliedEntry entry, Kind kind, String text) {
        return HistoryEvent.of(entry.index(), entry.command().at(), kind, text);
    }
}
