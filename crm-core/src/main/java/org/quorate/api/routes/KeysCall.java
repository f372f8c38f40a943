package org.quorate.api.routes;

import java.io.IOException;
import java.util.List;
import org.quorate.api.callers.Audit;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterKeys;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ClusterReplies.KeysRotated;

/** Changes the keys of the cluster. */
final class KeysCall {

    private KeysCall() {}

    static Reply answer(ClusterControl control, Call call) {
        boolean restricts = call.body("v", "key", "client", "restrict").flag("restrict", false);
        try {
            var done = control.keys()
                    .rotate(restricts ? ClusterKeys.Arbiters.ALL : ClusterKeys.Arbiters.AS_THEY_ARE);
            Audit.record(control, call, "the keys are changed to generation " + done.generation());
            return Reply.ok(new KeysRotated(done.generation(), done.sealed(),
                    List.copyOf(control.keys().restricted()), done.open()));
        } catch (IOException e) {
            throw new CallRefusal(Reply.CONFLICT, "keys", String.valueOf(e.getMessage()));
        }
    }
}
