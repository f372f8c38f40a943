package org.quorate.api.callers;

import java.util.List;
import org.quorate.api.http.Reply;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.Redaction;
import org.quorate.model.Configuration;
import org.quorate.state.ClusterState;
import org.quorate.state.VersionedConfiguration;
import org.quorate.status.ClusterStatus;

/** Hides passwords from callers below {@code admin}. Thread-safe. */
public final class Masking {

    private Masking() {}

    public static Reply of(Reply reply) {
        return new Reply(reply.status(), (Json.Obj) new Redaction(_ -> false).of(reply.body()));
    }

    /** For a page, in which a secret could be cut off or wrapped, and then not be recognized. */
    public static ClusterStatus of(ClusterStatus status) {
        return JsonAt.root(new Redaction(_ -> false).of(Json.mapped(status))).as(ClusterStatus.class);
    }

    /** For Pacemaker's commands, which could otherwise search the values. */
    public static ClusterState of(ClusterState state) {
        var cib = state.cib();
        return state.withCib(new VersionedConfiguration(cib.version(), of(cib.current()), cib.history(),
                List.of(), cib.access()));
    }

    /** For a configuration that becomes text, in which quotes and escapes could hide a secret. */
    public static Configuration of(Configuration configuration) {
        return ConfigurationJson.configuration(
                JsonAt.root(new Redaction(_ -> false).of(ConfigurationJson.json(configuration))));
    }
}
