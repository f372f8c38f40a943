package org.quorate.state.ownership;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.membership.BootTag;
import org.quorate.membership.NodeName;
import org.quorate.membership.NodeStanding;
import org.quorate.membership.Standing;
import org.quorate.membership.Standings;
import org.quorate.membership.VoterList;
import org.quorate.model.text.Durations;
import org.quorate.state.ClusterState;
import org.quorate.state.Evidence;
import org.quorate.state.Voter;
import org.quorate.state.Voters;

/** Extracts what the membership layer needs from a state, and the members that the DC watches. */
public final class MembershipFacts {

    private MembershipFacts() {}

    /**
     * The standing of every node, the voter list, and the timings in force.
     *
     * @param atSetUp the voters from the settings, used while the log has no voter list
     */
    public static Standings standings(ClusterState state, SortedSet<NodeName> atSetUp) {
        var nodes = new TreeMap<NodeName, NodeStanding>();
        var keepers = keepersOfData(state);
        state.nodes().forEach((name, status) -> nodes.put(name,
                new NodeStanding(status.incarnation(), status.isMember() ? Standing.MEMBER : Standing.LOST,
                        BootTag.of(status.traits().boot().id()), keepers.contains(name))));
        var voters = state.voters();
        var list = voters.areKnown()
                ? voters.list(longestHold(state))
                : VoterList.settled(Voters.AT_SET_UP, atSetUp);
        var awaited = new TreeSet<>(voters.awaited().stream().map(Voter::name).toList());
        return new Standings(state.position().index(), nodes, list, Owners.timings(state.configuration()),
                awaited, voters.lineage());
    }

    /** The nodes that may own an at-most-one resource which no wait ends. */
    private static Set<NodeName> keepersOfData(ClusterState state) {
        var keepers = new HashSet<NodeName>();
        state.resources().forEach((id, status) -> {
            for (var owner : status.owners()) {
                if (owner.requiresFencing() && !keepers.contains(owner.node())
                        && Claims.isExclusive(state, id)) {
                    keepers.add(owner.node());
                }
            }
        });
        return keepers;
    }

    /**
     * The longest time that a node may hold a resource after its last answer from a majority. Owners that
     * keep resources without quorum are skipped, because no wait ends them under any voter list.
     */
    private static Duration longestHold(ClusterState state) {
        var longest = Durations.longer(Owners.timings(state.configuration()).takeoverWait(),
                Witnesses.longestPatience(state));
        return Stream
                .concat(state.resources().values().stream().flatMap(status -> status.owners().stream()),
                        state.evidence().formerOwners().stream().map(Evidence.FormerOwner::owner))
                .flatMap(owner -> owner.takeoverWait().limit().stream()).reduce(longest, Durations::longer);
    }

    /** The members, each in its incarnation. */
    public static SortedSet<org.quorate.membership.Owner> members(ClusterState state) {
        var members = new TreeSet<org.quorate.membership.Owner>();
        state.nodes().forEach((name, status) -> {
            if (status.isMember()) {
                members.add(new org.quorate.membership.Owner(name, status.incarnation()));
            }
        });
        return members;
    }
}
