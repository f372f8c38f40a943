package org.quorate.daemon;

import org.quorate.daemon.alerts.Alerts;
import org.quorate.daemon.journal.HistoryStore;
import org.quorate.daemon.logging.Narrator;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.history.AppliedEntry;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/**
 * Hands each applied log entry to the log file, the inquiries, the alert agents, the drills and the history.
 * None of them blocks.
 *
 * @param life names this run of the daemon
 */
record EntryReaders(String life, Narrator narrator, InquiryDesk inquiries,
        Alerts alerts, Drills drills, HistoryStore history) implements ReplicatedState.Story {

    @Override
    public void applied(AppliedEntry entry, int encodedBytes) {
        boolean isOwnJoin = entry.command() instanceof Command.NodeJoined joined
                && joined.life().equals(life);
        narrator.applied(entry, isOwnJoin);
        inquiries.heard(entry.command());
        alerts.applied(entry);
        drills.applied(entry);
        if (isOwnJoin) {
            history.recordNew(entry);
        } else {
            history.record(entry, encodedBytes);
        }
    }

    @Override
    public boolean isMemberIn(ClusterState state) {
        return state.nodes().values().stream().anyMatch(node -> node.isMember() && node.life().equals(life));
    }

    @Override
    public void snapshotBegins() {
        history.sync();
    }
}
