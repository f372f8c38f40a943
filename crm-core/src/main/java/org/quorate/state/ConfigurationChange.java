package org.quorate.state;

import java.time.Instant;
import java.util.List;
import org.quorate.model.edit.ConfigurationEdit;

/** One committed configuration change, with its origin, time, message and edits. */
public record ConfigurationChange(long version, Instant at, Origin origin, String message,
        List<ConfigurationEdit> edits) {

    public ConfigurationChange {
        edits = List.copyOf(edits);
    }

    /** The origin of a request: the user, the node where it was entered, and the client. */
    public record Origin(String user, String node, String client) {}
}
