package org.quorate.dc;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.membership.HostPort;
import org.quorate.membership.LogPeer;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;
import org.quorate.state.Voter;
import org.quorate.state.Voters;

/**
 * The DC's next step in a change of voters. The current leader computes it again after each step. It needs
 * only the log and the log's own configuration, so a change of DC loses nothing.
 *
 * <p>A leaving voter is removed from the voter list first, then from the log's replicas. A new voter has a
 * complete replica before it enters the list. So every voter is always a replica, and at most one replica is
 * not a voter.
 */
public sealed interface VoterDuty {

    /** There is nothing to do now. */
    record Nothing() implements VoterDuty {}

    /** The awaited voter cannot be admitted yet. */
    record Waits(String why) implements VoterDuty {}

    /**
     * The voters as this node's membership layer sees them.
     *
     * @param settled the newest version of the voter list that is known to have settled
     * @param answering the listed voters that answer this node
     * @param kin the nodes that are heard, and whose logs can be continued with this one
     */
    record Seen(long settled, SortedSet<NodeName> answering, SortedSet<NodeName> kin) {

        /** For a log in its first epoch, of which every node is kin. */
        public Seen(long settled, SortedSet<NodeName> answering) {
            this(settled, answering, answering);
        }

        public Seen {
            kin = Collections.unmodifiableSortedSet(new TreeSet<>(kin));
            answering = Collections.unmodifiableSortedSet(new TreeSet<>(answering));
        }
    }

    /** Add or remove one replica. */
    record ChangePeers(SortedSet<LogPeer> from, SortedSet<LogPeer> to) implements VoterDuty {

        public ChangePeers {
            from = Collections.unmodifiableSortedSet(new TreeSet<>(from));
            to = Collections.unmodifiableSortedSet(new TreeSet<>(to));
        }
    }

    /** Propose a command to the log. */
    record Propose(Command command) implements VoterDuty {}

    /**
     * The next step.
     *
     * @param peers the log's replicas as this leader knows them; empty while they change
     */
    static VoterDuty next(Voters voters, SortedSet<LogPeer> peers, Seen seen, Instant now) {
        if (!voters.areKnown() || peers.isEmpty()) {
            return new Nothing();
        }
        var listed = peers(voters.listed().values().stream().map(Voters.Listed::voter).toList());
        var wanted = peers(voters.all());
        var extra = without(peers, wanted);
        if (!extra.isEmpty()) {
            return new ChangePeers(peers, without(peers, List.of(extra.first())));
        }
        var lacking = without(listed, peers);
        if (!lacking.isEmpty()) {
            return new ChangePeers(peers, with(peers, lacking.first()));
        }
        if (!voters.haveSettled()) {
            return seen.settled() == voters.version()
                    ? new Propose(new Command.VotersSettled(voters.version(), now))
                    : new Nothing();
        }
        return nextToCome(voters, peers, seen.kin())
                .map(awaited -> takeIn(voters, awaited, peers, seen.answering(), now))
                .orElseGet(Nothing::new);
    }

    /**
     * A node that a sole voter has left behind may have gone on alone too, so it gets no entry before it was
     * heard. Of several, one that is off must not hold up the others.
     */
    private static Optional<Voter> nextToCome(Voters voters, SortedSet<LogPeer> peers,
            SortedSet<NodeName> kin) {
        boolean needsNoWord = voters.lineage().epochs().isEmpty()
                || (voters.listed().size() > 1 && voters.awaited().size() == 1);
        return voters.awaited().stream().filter(voter -> peers.containsAll(peers(List.of(voter)))).findFirst()
                .or(() -> voters.awaited().stream()
                        .filter(voter -> needsNoWord || kin.contains(voter.name()))
                        .findFirst());
    }

    /**
     * Adds the replica first, then the voter. Both steps require that the current voters that answer are a
     * majority of the larger list. The others then do not need the new node if this leader fails in the
     * middle.
     *
     * <p>The new node cannot replace a missing voter. It votes for no leader until the change of replicas
     * reaches it, and its heartbeat answers count only once it is in the list.
     */
    private static VoterDuty takeIn(Voters voters, Voter awaited, SortedSet<LogPeer> peers,
            SortedSet<NodeName> answering, Instant now) {
        var answer = new TreeSet<>(answering);
        answer.retainAll(voters.names());
        int larger = voters.names().size() + 1;
        int needed = Math.min(larger / 2 + 1, voters.names().size());
        if (answer.size() < needed) {
            return new Waits("of the " + larger + " voters after the change, " + needed
                    + " current voters must answer, and only " + answer + " do; start the others,"
                    + " or remove those that are gone (crm cluster remove)");
        }
        var missing = without(peers(List.of(awaited)), peers);
        return missing.isEmpty()
                ? admit(voters, awaited, now)
                : new ChangePeers(peers, with(peers, missing.first()));
    }

    private static SortedSet<LogPeer> with(SortedSet<LogPeer> peers, LogPeer more) {
        var to = new TreeSet<>(peers);
        to.add(more);
        return to;
    }

    private static SortedSet<LogPeer> peers(List<Voter> voters) {
        var peers = new TreeSet<LogPeer>();
        voters.forEach(voter -> peers
                .add(new LogPeer(voter.name(), voter.number(), HostPort.parse(voter.log()))));
        return peers;
    }

    private static SortedSet<LogPeer> without(SortedSet<LogPeer> from, Collection<LogPeer> those) {
        var left = new TreeSet<>(from);
        left.removeAll(those);
        return left;
    }

    /** Whether a change of voters is still in progress. */
    static boolean isOpen(Voters voters, SortedSet<LogPeer> peers) {
        return voters.areKnown()
                && (!voters.haveSettled() || !voters.awaited().isEmpty()
                        || peers.size() != voters.all().size());
    }

    private static VoterDuty admit(Voters voters, Voter awaited, Instant now) {
        return new Propose(
                new Command.VoterAdmitted(voters.version(), awaited.name(), awaited.number(), now));
    }
}
