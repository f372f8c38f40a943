package org.quorate.api;

import java.io.IOException;
import java.util.List;
import org.quorate.codec.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the keys of the cluster. */
final class KeysCall {

    private static final Logger LOG = LoggerFactory.getLogger(KeysCall.class);

    private KeysCall() {}

    static Reply answer(ClusterControl control, Call call) {
        boolean restricts = call.body("v", "key", "client", "restrict").flag("restrict", false);
        try {
            var done = control.keys()
                    .rotate(restricts ? ClusterKeys.Arbiters.ALL : ClusterKeys.Arbiters.AS_THEY_ARE);
            LOG.info("the keys are changed user={} generation={}", call.caller().user(), done.generation());
            return Reply.ok(Reply.fields().put("generation", done.generation()).put("sealed", done.sealed())
                    .put("restricted", Json.texts(List.copyOf(control.keys().restricted())))
                    .put("open", Json.texts(done.open())));
        } catch (IOException e) {
            throw new CallRefusal(Reply.CONFLICT, "keys", String.valueOf(e.getMessage()));
        }
    }
}
