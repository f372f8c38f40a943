package org.quorate.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.state.Voter;

/**
 * The voters, and whether this node has a majority of them.
 *
 * @param lastKnown without quorum, the time of what is shown of other nodes
 * @param isSettling whether the last change of the voters still holds the next one up
 * @param awaited voters that were added and have not joined yet
 */
public record QuorumStatus(boolean isQuorate, Optional<String> dc, Optional<Instant> lastKnown,
        Duration leaseRemaining, List<Vote> voters, boolean isPair, boolean isSettling, List<Voter> awaited) {

    /** A voter, and the nodes that it hears if it has said so. */
    public record Vote(String node, boolean isSelf, Optional<Duration> heardAgo,
            Optional<List<String>> hears) {}

    public List<String> voterNames() {
        return voters.stream().map(Vote::node).toList();
    }

    public int majority() {
        return voters.size() / 2 + 1;
    }

    public boolean awaits(String node) {
        return awaited.stream().anyMatch(voter -> voter.name().value().equals(node));
    }
}
