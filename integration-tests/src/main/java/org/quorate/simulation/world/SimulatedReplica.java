package org.quorate.simulation.world;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.lease.LogEnd;
import org.quorate.simulation.environment.Agenda;
import org.quorate.simulation.environment.Dice;
import org.quorate.simulation.environment.Life;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.world.Entry.Content;
import org.quorate.simulation.world.LogMessage.Ballot;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;

/** One Raft replica of the simulated log, for one life of its daemon: elections and the follower's side. */
final class SimulatedReplica {

    /** The state machine and the transport of this replica. */
    interface ReplicaHost {

        void send(NodeName to, LogMessage message);

        /** Whether this leader has had recent contact with a majority. */
        boolean hasContact();

        /** The command with which this node goes on alone, until it is applied. */
        Optional<Command> pendingWarrant();

        Outcome apply(long index, Entry.Ordered ordered);

        /** Called after an entry of any kind was applied. */
        void applied(long index, Content content);

        void leadershipMoved();

        ClusterState state();

        /** Replaces the state with that of a snapshot. */
        void restore(ClusterState state);
    }

    private enum Role {
        FOLLOWER, CANDIDATE, LEADER
    }

    private static final long REQUEST_TIMEOUT = 1_000_000_000L;
    private static final long CANDIDACY_POLL = 10_000_000L;

    private final NodeName self;
    private final Disk disk;
    private final Life life;
    private final Dice dice;
    private final Agenda agenda;
    private final Trace trace;
    private final ReplicaHost host;
    private final LogReplication replication;
    private final LogApplier applier;
    private final Set<NodeName> votes = new HashSet<>();
    private final Set<NodeName> refusals = new HashSet<>();
    private Role role = Role.FOLLOWER;
    private @Nullable NodeName leader;
    private Ballot ballot = Ballot.VOTE;
    private long rivalUntil;
    private long leaderHeardAt;
    private long elections;
    private boolean hasKnownLeader;
    private boolean isClosed;

    SimulatedReplica(Machine machine, World world, Life life, ReplicaHost host) {
        this.self = machine.name();
        this.agenda = world.agenda();
        this.trace = world.trace();
        this.disk = machine.disk();
        this.life = life;
        this.dice = world.dice();
        this.host = host;
        this.replication = new LogReplication(this, machine, life, host);
        this.applier = new LogApplier(this, machine, life, host);
    }

    LogReplication replication() {
        return replication;
    }

    LogApplier applier() {
        return applier;
    }

    boolean leads() {
        return role == Role.LEADER;
    }

    /** Replays the entries known to be committed, before any message is received. */
    void begin() {
        applier.replay();
        awaitLeader();
    }

    /** Acknowledges and applies nothing any more. */
    void close() {
        isClosed = true;
        elections++;
        follow(null);
    }

    void open() {
        isClosed = false;
        hasKnownLeader = false;
        follow(null);
        applier.applyLater();
        awaitLeader();
        if (isSole()) {
            stand(Ballot.VOTE);
        }
    }

    boolean isClosed() {
        return isClosed;
    }

    private boolean isSole() {
        return disk.warrant != null && disk.peers().keySet().equals(Set.of(self));
    }

    Leadership leadership() {
        var known = leader;
        if (role == Role.LEADER) {
            return applier.hasAppliedOpening()
                    ? new Leadership.Leads(disk.term)
                    : new Leadership.Elected();
        }
        return known == null ? new Leadership.NoLeader() : new Leadership.Follows(known, disk.term);
    }

    /** A leader in its term. */
    record Leader(NodeName name, long term) {}

    /** The leader to submit to. */
    Optional<Leader> leader() {
        return Optional.ofNullable(role == Role.LEADER ? self : leader)
                .map(name -> new Leader(name, disk.term));
    }

    LogEnd end() {
        return isClosed ? LogEnd.EMPTY : new LogEnd(disk.termAt(disk.lastIndex()), disk.lastIndex());
    }

    /** Like {@code LeaderChanges}, this waits for open elections, and stands again on a higher term. */
    void stand(NodeName silentLeader, long term) {
        long askedIn = disk.term;
        afterOpenElections(() -> {
            if (role == Role.FOLLOWER && disk.term == askedIn
                    && (leader == null || (silentLeader.equals(leader) && term == disk.term))) {
                stand(Ballot.VOTE);
                afterOpenElections(() -> standIfOutbid(askedIn + 1));
            }
        });
    }

    private void standIfOutbid(long stoodIn) {
        if (role == Role.FOLLOWER && leader == null && disk.term > stoodIn && !isElectionOpen()) {
            stand(Ballot.VOTE);
        }
    }

    private boolean isElectionOpen() {
        return role == Role.CANDIDATE || (leader == null && agenda.now() < rivalUntil);
    }

    private void afterOpenElections(Runnable then) {
        afterOpenElections(agenda.now() + REQUEST_TIMEOUT, then);
    }

    private void afterOpenElections(long until, Runnable then) {
        if (isElectionOpen() && agenda.now() < until) {
            life.in(CANDIDACY_POLL, () -> afterOpenElections(until, then));
        } else {
            then.run();
        }
    }

    void resign() {
        if (role == Role.LEADER && host.pendingWarrant().isEmpty()) {
            follow(null);
            awaitLeader();
        }
    }

    /** Whether the message is for this replica, and its sender is not known to have been replaced. */
    boolean admits(LogMessage.Letter letter) {
        boolean isMine = letter.toNumber() == 0 || letter.toNumber() == disk.number;
        int known = replication.numberOf(letter.from());
        boolean isShutOut = isSole() && (letter.message() instanceof LogMessage.VoteAsked
                || letter.message() instanceof LogMessage.Append
                || letter.message() instanceof LogMessage.Install);
        return isMine && !isClosed && !isShutOut && (known == 0 || letter.fromNumber() >= known);
    }

    void receive(NodeName from, LogMessage message) {
        switch (message) {
            case LogMessage.Append append -> append(from, append);
            case LogMessage.Appended appended -> {
                learn(appended.term());
                replication.appended(from, appended);
            }
            case LogMessage.VoteAsked asked -> vote(from, asked);
            case LogMessage.Voted voted -> voted(from, voted);
            case LogMessage.Install install -> install(from, install);
            case LogMessage.HandOver(var term) -> {
                if (term == disk.term && role != Role.LEADER) {
                    stand(Ballot.VOTE);
                }
            }
            case LogMessage.Offer(var call, var content) -> applier.offered(from, call, content);
            case LogMessage.Offered _ -> throw new IllegalStateException("this message is for the submitter");
        }
    }

    /** Ratis keeps its short timeouts from its start until it has known a leader. */
    private void awaitLeader() {
        awaitLeader(!hasKnownLeader
                ? dice.millis(250, 500)
                : dice.millis(Timings.RAFT_ELECTION.toMillis(),
                        Timings.RAFT_ELECTION_AT_MOST.toMillis()));
    }

    private void awaitLeader(long patience) {
        long mine = ++elections;
        life.in(patience, () -> {
            if (mine == elections && role != Role.LEADER) {
                stand(Ballot.PRE_VOTE);
            }
        });
    }

    private void stand(Ballot kind) {
        if (!isPeer(self) || isClosed) {
            return;
        }
        role = Role.CANDIDATE;
        ballot = kind;
        if (kind == Ballot.VOTE) {
            disk.term++;
            disk.votedFor = self;
        }
        setLeader(null);
        votes.clear();
        refusals.clear();
        votes.add(self);
        awaitLeader();
        var asked = new LogMessage.VoteAsked(kind, disk.term, disk.termAt(disk.lastIndex()),
                disk.lastIndex());
        trace.add(self, asked::toString);
        replication.others(voter -> host.send(voter, asked));
        long mine = elections;
        life.in(REQUEST_TIMEOUT, () -> {
            if (mine == elections && role == Role.CANDIDATE) {
                giveUpElection();
            }
        });
        leadIfElected();
    }

    /** Steps down on seeing a newer term. */
    private void learn(long term) {
        if (term > disk.term) {
            disk.term = term;
            disk.votedFor = null;
            if (role != Role.FOLLOWER) {
                awaitLeader();
            }
            follow(null);
        }
    }

    void follow(@Nullable NodeName whom) {
        role = Role.FOLLOWER;
        replication.stopAddingReplica();
        applier.dropWaiting();
        setLeader(whom);
    }

    private void setLeader(@Nullable NodeName whom) {
        leader = whom;
        hasKnownLeader |= whom != null;
        host.leadershipMoved();
    }

    boolean isPeer(NodeName name) {
        return disk.peers().containsKey(name);
    }

    /** The committed replicas, if this node leads. Empty while they change. */
    SortedMap<NodeName, Integer> peers() {
        return role == Role.LEADER && applier.hasAppliedOpening() && !replication.isAddingReplica()
                && disk.peersSince() <= applier.committed() ? disk.peers() : Collections.emptySortedMap();
    }

    /**
     * Handles a vote request. An unknown candidate has either been removed, and is ignored, or was added by
     * entries that this replica lacks.
     */
    private void vote(NodeName from, LogMessage.VoteAsked asked) {
        boolean upToDate = new LogEnd(asked.lastTerm(), asked.lastIndex()).compareTo(end()) >= 0;
        if (!isPeer(from) && !upToDate) {
            return;
        }
        if (asked.ballot() == Ballot.PRE_VOTE) {
            boolean hasLeader = role == Role.LEADER
                    || (leader != null && agenda.now() - leaderHeardAt < Timings.RAFT_ELECTION.toNanos());
            host.send(from, new LogMessage.Voted(Ballot.PRE_VOTE, disk.term, upToDate && !hasLeader));
            return;
        }
        rivalUntil = upToDate ? agenda.now() + Timings.RIVAL_ELECTION.toNanos() : 0;
        learn(asked.term());
        boolean granted = asked.term() == disk.term && upToDate
                && (disk.votedFor == null || disk.votedFor.equals(from));
        if (granted) {
            disk.votedFor = from;
            awaitLeader();
        }
        host.send(from, new LogMessage.Voted(Ballot.VOTE, disk.term, granted));
    }

    private void voted(NodeName from, LogMessage.Voted voted) {
        learn(voted.term());
        if (role != Role.CANDIDATE || voted.ballot() != ballot || !isPeer(from)
                || (ballot == Ballot.VOTE && voted.term() != disk.term)) {
            return;
        }
        (voted.granted() ? votes : refusals).add(from);
        if (isMajority(disk.peers().size() - refusals.size())) {
            leadIfElected();
        } else {
            giveUpElection();
        }
    }

    /** Ratis' candidate becomes a follower when a majority has refused, or every request has timed out. */
    private void giveUpElection() {
        follow(null);
        awaitLeader();
    }

    /** Until a third replica is agreed, Ratis needs both of the former two. A pair relies on that. */
    boolean isMajority(Collection<NodeName> nodes) {
        var former = disk.formerPeers();
        boolean growsFromTwo = former.size() == 2 && disk.peers().size() == 3
                && disk.peersSince() > applier.committed();
        return isMajority(nodes.size()) && (!growsFromTwo || nodes.containsAll(former));
    }

    private boolean isMajority(int count) {
        return count > disk.peers().size() / 2;
    }

    private void leadIfElected() {
        if (role != Role.CANDIDATE || !isMajority(votes)) {
            return;
        }
        if (ballot == Ballot.PRE_VOTE) {
            stand(Ballot.VOTE);
            return;
        }
        role = Role.LEADER;
        leader = self;
        hasKnownLeader = true;
        applier.dropWaiting();
        replication.beginTerm();
        applier.termOpenedAt(disk.lastIndex());
        host.leadershipMoved();
        replication.beat(disk.term);
    }

    private void append(NodeName from, LogMessage.Append append) {
        learn(append.term());
        if (append.term() < disk.term) {
            host.send(from, new LogMessage.Appended(disk.term, false, 0));
            return;
        }
        if (role != Role.FOLLOWER || !from.equals(leader)) {
            follow(from);
        }
        leaderHeardAt = agenda.now();
        awaitLeader();
        if (append.previous() > disk.lastIndex() || (append.previous() >= disk.purged()
                && disk.termAt(append.previous()) != append.previousTerm())) {
            long hint = Math.min(append.previous() - 1, disk.lastIndex());
            host.send(from, new LogMessage.Appended(disk.term, false, Math.max(0, hint)));
            return;
        }
        store(append);
        long match = append.previous() + append.entries().size();
        life.in(disk.writeTakes(dice, life.now()),
                () -> host.send(from, new LogMessage.Appended(append.term(), true, match)));
        applier.commitUpTo(Math.max(applier.committed(), Math.min(append.committed(), match)));
    }

    private void store(LogMessage.Append append) {
        long index = append.previous();
        for (var entry : append.entries()) {
            index++;
            if (index <= disk.purged()) {
                continue;
            }
            if (index <= disk.lastIndex() && disk.termAt(index) != entry.term()) {
                disk.truncateFrom(index);
            }
            if (index > disk.lastIndex()) {
                disk.add(entry);
            }
        }
    }

    private void install(NodeName from, LogMessage.Install install) {
        learn(install.term());
        if (install.term() < disk.term) {
            host.send(from, new LogMessage.Appended(disk.term, false, 0));
            return;
        }
        if (role != Role.FOLLOWER || !from.equals(leader)) {
            follow(from);
        }
        awaitLeader();
        var snapshot = install.snapshot();
        applier.install(snapshot);
        host.send(from, new LogMessage.Appended(install.term(), true, snapshot.index()));
    }
}
