package org.quorate.state;

import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.model.text.EnumWords;

/**
 * One voter: a node or the arbiter, with one replica of the log.
 *
 * @param number the number of its replica: 1 at set-up, and one more each time the node returns as a new
 *     voter
 * @param log its address for log traffic, {@code host:port}
 * @param heartbeats its heartbeat addresses, one per link
 */
public record Voter(NodeName name, NodeStatus.Kind kind, int number, String log, List<String> heartbeats) {

    public Voter {
        heartbeats = List.copyOf(heartbeats);
        if (number < 1) {
            throw new IllegalArgumentException("a voter's number must be at least 1, not " + number);
        }
    }

    Voter numbered(int other) {
        return new Voter(name, kind, other, log, heartbeats);
    }

    public Voter withHeartbeats(List<String> addresses) {
        return new Voter(name, kind, number, log, addresses);
    }

    /** The value of its {@code peer} line in the settings. */
    public String setting() {
        return EnumWords.word(kind) + " " + log + " " + String.join(" ", heartbeats);
    }
}
