package org.quorate.simulation.exhaustive;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.simulation.exhaustive.Agreed.Content;
import org.quorate.simulation.world.Seams;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.ownership.MembershipFacts;

/** The tree of all reachable logs. The log is assumed to be correct, and each entry is applied once. */
final class LogTree {

    private record Follower(Agreed before, Content content) {}

    /** @param entry empty if the entry would change nothing and is therefore omitted */
    record Appended(Optional<Agreed> entry, Outcome outcome) {}

    private final Seams seams;
    private final SortedSet<NodeName> voters;
    private final Map<Follower, Appended> known = new HashMap<>();
    private int numbers;

    LogTree(Seams seams, SortedSet<NodeName> voters) {
        this.seams = seams;
        this.voters = voters;
    }

    Agreed empty() {
        return new Agreed(numbers++, null, 0, -1, new Agreed.Nothing(), ClusterState.EMPTY,
                new Standings(-1, new TreeMap<>(), 0, voters));
    }

    Appended append(Agreed newest, Command command) {
        return known.computeIfAbsent(new Follower(newest, new Agreed.Ordered(command)),
                _ -> applied(newest, command));
    }

    private Appended applied(Agreed newest, Command command) {
        long index = newest.index() + 1;
        var applied = seams.apply(newest.state(), index, command);
        if (!(applied.outcome() instanceof Outcome.Accepted)) {
            return new Appended(Optional.empty(), applied.outcome());
        }
        return new Appended(Optional.of(new Agreed(numbers++, newest, index, index,
                new Agreed.Ordered(command), applied.state(),
                MembershipFacts.standings(applied.state(), voters))),
                applied.outcome());
    }

    Agreed append(Agreed newest, Agreed.Token token) {
        return known.computeIfAbsent(new Follower(newest, token), _ -> new Appended(Optional.of(new Agreed(
                numbers++, newest, newest.index() + 1, newest.commandIndex(), token, newest.state(),
                newest.standings())), new Outcome.Accepted(newest.index() + 1))).entry().orElseThrow();
    }
}
