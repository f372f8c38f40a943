package org.quorate.api;

import java.util.List;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.Redaction;
import org.quorate.state.ClusterState;
import org.quorate.state.VersionedConfiguration;

/** Hides passwords from callers below {@code admin}. Thread-safe. */
final class Masking {

    private Masking() {}

    static Reply of(Reply reply) {
        return new Reply(reply.status(), (Json.Obj) new Redaction(_ -> false).of(reply.body()));
    }

    /** For Pacemaker's commands, which could otherwise search the values. */
    static ClusterState of(ClusterState state) {
        var cib = state.cib();
        var masked = ConfigurationJson.configuration(
                JsonAt.root(new Redaction(_ -> false).of(ConfigurationJson.json(cib.current()))));
        return state.withCib(
                new VersionedConfiguration(cib.version(), masked, cib.history(), List.of(), cib.access()));
    }
}
