package org.quorate.api.routes;

import java.io.IOException;
import java.util.List;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ChangeReplies.Version;
import org.quorate.codec.Reversal;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.Difference;
import org.quorate.state.VersionedConfiguration;

/** Takes one commit back, and keeps the later ones. */
record UndoCall(ClusterControl control, EditCalls edits) {

    Reply answer(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "version");
        var cib = control.state().cib();
        long version = body.amount("version");
        var undoing = edits(control, cib, version);
        var origin = call.origin(control.view().node(), body);
        if (!undoing.isEmpty() && edits.commit(cib, new EditCalls.Change(call.caller(), Call.key(body),
                undoing, origin, "undo " + version)) != EditCalls.Effect.TAKEN) {
            throw new CallRefusal(Reply.CONFLICT, "configuration", "it has just changed; try again");
        }
        return Reply.ok(new Version(cib.version() + (undoing.isEmpty() ? 0 : 1)));
    }

    /** Refuses if later commits have changed the same values. */
    static List<ConfigurationEdit> edits(ClusterControl control, VersionedConfiguration cib, long version) {
        try {
            var reversed = Reversal.of(HistoryCalls.content(cib, control.history(), Math.max(0, version - 1)),
                    HistoryCalls.content(cib, control.history(), version), cib.current());
            if (!reversed.conflicts().isEmpty()) {
                throw new CallRefusal(Reply.CONFLICT, "version " + version,
                        "later commits also changed " + String.join(", ", reversed.conflicts())
                                + "; to overwrite them: crm changes undo " + version + " force");
            }
            return Difference.between(cib.current(), reversed.configuration());
        } catch (IOException e) {
            throw new CallRefusal(Reply.FAULT, "history", "cannot be read: " + e.getMessage());
        }
    }
}
