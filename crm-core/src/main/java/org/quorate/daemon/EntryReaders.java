package org.quorate.daemon;

import org.quorate.daemon.journal.HistoryStore;
import org.quorate.executor.LocalExecutor;
import org.quorate.history.AppliedEntry;
import org.quorate.membership.NodeName;
import org.quorate.model.Alert;
import org.quorate.state.Command;

/**
 * Hands each applied log entry to the log file, the inquiries, the alert agents and the history. None of them
 * blocks.
 *
 * @param life names this run of the daemon
 */
record EntryReaders(NodeName self, String life, Narrator narrator, InquiryDesk inquiries,
        LocalExecutor executor, HistoryStore history) implements ReplicatedState.Story {

    @Override
    public void applied(AppliedEntry entry, int encodedBytes) {
        narrator.applied(entry);
        inquiries.heard(entry.command());
        alert(entry);
        if (entry.command() instanceof Command.NodeJoined joined && joined.life().equals(life)) {
            history.recordNew(entry);
        } else {
            history.record(entry, encodedBytes);
        }
    }

    /**
     * Sends alerts only after this daemon has joined. An earlier daemon sent those for the replayed entries.
     */
    private void alert(AppliedEntry entry) {
        var status = entry.after().nodes().get(self);
        if (status != null && status.life().equals(life) && entry.isAccepted()) {
            if (entry.command() instanceof Command.EditConfiguration) {
                executor.alerts().keepOnly(Alert.of(entry.after().configuration()));
            }
            for (var alert : Alert.of(entry.before().configuration())) {
                new AlertEvents(self, entry.before(), entry.after()).of(entry.command()).filter(alert::wants)
                        .forEach(event -> executor.alerts().tell(alert, event, entry.command().at()));
            }
        }
    }
}
