package org.quorate.state.apply;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Voter;
import org.quorate.state.Voters;

/**
 * Applies a change of the links. The first link stays, so nodes with the old and the new ones hear each
 * other.
 */
final class LinkChanges {

    private static final int MOST_LINKS = 4;

    private LinkChanges() {}

    static Applied applied(ClusterState state, Command.SetLinks set) {
        var voters = state.voters().or(set.atSetUp(), set.at());
        return objection(voters, set.changed()).map(why -> Applied.refused(state, "links", why))
                .orElseGet(() -> Applied.noted(state.withVoters(voters.withAddressesOf(set.changed()))));
    }

    private static Optional<String> objection(Voters voters, List<Voter> changed) {
        if (!voters.awaited().isEmpty() || !onFirstLink(voters.all()).equals(onFirstLink(changed))) {
            return Optional.of("the voters are changing; see crm cluster status");
        }
        var counts = changed.stream().map(voter -> voter.heartbeats().size()).distinct().toList();
        if (counts.size() != 1 || counts.getFirst() > MOST_LINKS) {
            return Optional.of("a cluster has at most " + MOST_LINKS + ", and each voter is on all of them");
        }
        var all = changed.stream().flatMap(voter -> voter.heartbeats().stream()).toList();
        return all.stream().filter(address -> Collections.frequency(all, address) > 1).findFirst()
                .map(address -> "the address " + address + " would be used twice");
    }

    private static List<Voter> onFirstLink(List<Voter> voters) {
        return voters.stream()
                .map(voter -> voter.withHeartbeats(voter.heartbeats().stream().limit(1).toList()))
                .toList();
    }
}
