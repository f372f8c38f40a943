package org.quorate.daemon;

import org.quorate.daemon.alerts.Alerts;
import org.quorate.daemon.journal.HistoryStore;
import org.quorate.history.AppliedEntry;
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
        narrator.applied(entry);
        inquiries.heard(entry.command());
        alerts.applied(entry);
        drills.applied(entry);
        if (entry.command() instanceof Command.NodeJoined joined && joined.life().equals(life)) {
            history.recordNew(entry);
        } else {
            history.record(entry, encodedBytes);
        }
    }

    @Override
    public void snapshotBegins() {
        history.sync();
    }
}
