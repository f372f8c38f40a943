package org.quorate.simulation.world;

import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.simulation.world.Entry.Call;
import org.quorate.simulation.world.Entry.Content;

/** The messages between replicas of the simulated log (Ongaro and Ousterhout, "Raft", figure 2). */
sealed interface LogMessage {

    record Append(long term, long previous, long previousTerm, List<Entry> entries,
            long committed) implements LogMessage {}

    /** If {@code fits}, the logs match up to {@code match}. Otherwise the previous entry was missing. */
    record Appended(long term, boolean fits, long match) implements LogMessage {}

    record VoteAsked(Ballot ballot, long term, long lastTerm, long lastIndex) implements LogMessage {}

    /** A pre-vote changes nothing. It keeps a replica that cannot win from raising the term. */
    enum Ballot {
        PRE_VOTE, VOTE
    }

    record Voted(Ballot ballot, long term, boolean granted) implements LogMessage {}

    /** Sends a snapshot instead of entries that the leader has purged. */
    record Install(long term, Disk.Snapshot snapshot) implements LogMessage {}

    /** Tells a follower to start an election now, because the leader is transferring leadership. */
    record HandOver(long term) implements LogMessage {}

    record Offer(Call call, Content content) implements LogMessage {}

    record Offered(Call call, Answer answer) implements LogMessage {}

    /**
     * A message with the replica numbers of sender and receiver. Receiver 0 means any replica on that node.
     */
    record Letter(NodeName from, int fromNumber, int toNumber, LogMessage message) {}
}
