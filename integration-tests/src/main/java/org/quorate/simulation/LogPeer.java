package org.quorate.simulation;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.lease.LogEnd;
import org.quorate.simulation.Entry.Call;
import org.quorate.simulation.Entry.Content;
import org.quorate.state.ClusterState;
import org.quorate.state.Outcome;

/** One Raft replica of the simulated log, for one life of its daemon. */
final class LogPeer {

    /** The state machine and the transport of this replica. */
    interface ReplicaHost {

        void send(NodeName to, LogMessage message);

        /** Whether this leader has had recent contact with a majority. */
        boolean hasContact();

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

    private final NodeName self;
    private final Disk disk;
    private final Life life;
    private final Dice dice;
    private final ReplicaHost host;
    private final Happenings happenings;
    private final LogReplication replication;
    private final Set<NodeName> votes = new HashSet<>();
    private final Map<Call, NodeName> waiting = new HashMap<>();
    private final Map<Call, Outcome> outcomes = new HashMap<>();
    private Role role = Role.FOLLOWER;
    private @Nullable NodeName leader;
    private long opening;
    private long committed;
    private long applied;
    private long elections;
    private long lag;

    LogPeer(Machine machine, World world, Life life, ReplicaHost host) {
        this.self = machine.name();
        this.disk = machine.disk();
        this.life = life;
        this.dice = world.dice();
        this.happenings = world.happenings();
        this.host = host;
        this.replication = new LogReplication(this, machine, life, host);
    }

    LogReplication replication() {
        return replication;
    }

    boolean leads() {
        return role == Role.LEADER;
    }

    long committed() {
        return committed;
    }

    void commitUpTo(long index) {
        committed = index;
        applyLater();
    }

    /** Replays the entries known to be committed, before any message is received. */
    void begin() {
        var snapshot = disk.snapshot;
        if (snapshot != null) {
            applied = snapshot.index();
            host.restore(snapshot.state());
        }
        committed = Math.max(disk.replayTo, applied);
        applyCommitted();
        awaitLeader(dice.millis(250, 500));
    }

    Leadership leadership() {
        var known = leader;
        if (role == Role.LEADER) {
            return applied >= opening
                    ? new Leadership.Leads(disk.term)
                    : new Leadership.NoLeader();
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
        return new LogEnd(disk.termAt(disk.lastIndex()), disk.lastIndex());
    }

    long applied() {
        return applied;
    }

    /** Sets the delay between learning of a commit and applying it. */
    void lag(long nanos) {
        lag = nanos;
        applyLater();
    }

    void stand(NodeName silentLeader, long term) {
        if (silentLeader.equals(leader) && term == disk.term) {
            standForElection();
        }
    }

    void resign() {
        if (role == Role.LEADER) {
            follow(null);
            awaitLeader(dice.millis(1000, 2000));
        }
    }

    /** Whether the message is for this replica, and its sender is not known to have been replaced. */
    boolean admits(LogMessage.Letter letter) {
        boolean isMine = letter.toNumber() == 0 || letter.toNumber() == disk.number;
        int known = replication.numberOf(letter.from());
        return isMine && (known == 0 || letter.fromNumber() >= known);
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
                    standForElection();
                }
            }
            case LogMessage.Offer(var call, var content) -> offered(from, call, content);
            case LogMessage.Offered _ -> throw new IllegalStateException("this message is for the submitter");
        }
    }

    private void awaitLeader(long patience) {
        long mine = ++elections;
        life.in(patience, () -> {
            if (mine == elections && role != Role.LEADER) {
                standForElection();
            }
        });
    }

    private void standForElection() {
        if (!isPeer(self)) {
            return;
        }
        role = Role.CANDIDATE;
        disk.term++;
        disk.votedFor = self;
        setLeader(null);
        votes.clear();
        votes.add(self);
        awaitLeader(dice.millis(1000, 2000));
        var asked = new LogMessage.VoteAsked(disk.term, disk.termAt(disk.lastIndex()), disk.lastIndex());
        replication.others(voter -> host.send(voter, asked));
        leadIfElected();
    }

    /** Steps down on seeing a newer term. */
    private void learn(long term) {
        if (term > disk.term) {
            disk.term = term;
            disk.votedFor = null;
            if (role != Role.FOLLOWER) {
                awaitLeader(dice.millis(1000, 2000));
            }
            follow(null);
        }
    }

    void follow(@Nullable NodeName whom) {
        role = Role.FOLLOWER;
        replication.stopAddingReplica();
        waiting.clear();
        setLeader(whom);
    }

    private void setLeader(@Nullable NodeName whom) {
        leader = whom;
        host.leadershipMoved();
    }

    boolean isPeer(NodeName name) {
        return disk.peers().containsKey(name);
    }

    /** The committed replicas, if this node leads. Empty while they change. */
    SortedMap<NodeName, Integer> peers() {
        return role == Role.LEADER && applied >= opening && !replication.isAddingReplica()
                && disk.peersSince() <= committed ? disk.peers() : Collections.emptySortedMap();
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
        learn(asked.term());
        boolean granted = asked.term() == disk.term && upToDate
                && (disk.votedFor == null || disk.votedFor.equals(from));
        if (granted) {
            disk.votedFor = from;
            awaitLeader(dice.millis(1000, 2000));
        }
        host.send(from, new LogMessage.Voted(disk.term, granted));
    }

    private void voted(NodeName from, LogMessage.Voted voted) {
        learn(voted.term());
        if (role == Role.CANDIDATE && voted.granted() && voted.term() == disk.term && isPeer(from)) {
            votes.add(from);
            leadIfElected();
        }
    }

    boolean isMajority(int count) {
        return count > disk.peers().size() / 2;
    }

    private void leadIfElected() {
        if (role != Role.CANDIDATE || !isMajority(votes.size())) {
            return;
        }
        role = Role.LEADER;
        leader = self;
        waiting.clear();
        replication.beginTerm();
        opening = disk.lastIndex();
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
        awaitLeader(dice.millis(1000, 2000));
        if (append.previous() > disk.lastIndex() || (append.previous() >= disk.purged()
                && disk.termAt(append.previous()) != append.previousTerm())) {
            long hint = Math.min(append.previous() - 1, disk.lastIndex());
            host.send(from, new LogMessage.Appended(disk.term, false, Math.max(0, hint)));
            return;
        }
        store(append);
        long match = append.previous() + append.entries().size();
        committed = Math.max(committed, Math.min(append.committed(), match));
        life.in(disk.slowestWrite == 0 ? 0 : dice.between(0, disk.slowestWrite),
                () -> host.send(from, new LogMessage.Appended(append.term(), true, match)));
        applyLater();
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
        awaitLeader(dice.millis(1000, 2000));
        var snapshot = install.snapshot();
        if (snapshot.index() > committed) {
            happenings.note(Happening.SNAPSHOT_INSTALLED);
            disk.install(snapshot);
            committed = snapshot.index();
            applied = snapshot.index();
            host.restore(snapshot.state());
        }
        host.send(from, new LogMessage.Appended(install.term(), true, snapshot.index()));
    }

    /** Takes a snapshot of the applied state and purges the entries up to it. */
    void takeSnapshot() {
        if (applied > disk.purged()) {
            happenings.note(Happening.SNAPSHOT_TAKEN);
            disk.snapshot(applied, host.state());
        }
    }

    private void applyLater() {
        if (lag == 0) {
            applyCommitted();
        } else {
            happenings.note(Happening.LOG_LAGGED);
            life.in(lag, this::applyCommitted);
        }
    }

    private void applyCommitted() {
        while (applied < committed) {
            applied++;
            var content = disk.entry(applied).content();
            switch (content) {
                case Entry.Ordered ordered -> answer(ordered.call(), host.apply(applied, ordered));
                case Entry.Token(var call) -> answer(call, new Outcome.Accepted(applied));
                case Entry.Opening _,Entry.Peers _ -> {
                }
            }
            host.applied(applied, content);
            if (role == Role.LEADER && applied == opening) {
                host.leadershipMoved();
            }
        }
        disk.replayTo = Math.max(disk.replayTo, applied - dice.below(40));
    }

    private void answer(Call call, Outcome outcome) {
        outcomes.put(call, outcome);
        var asker = waiting.remove(call);
        if (asker != null) {
            host.send(asker, new LogMessage.Offered(call, new Answer.Agreed(outcome)));
        }
    }

    private void offered(NodeName from, Call call, Content content) {
        var known = outcomes.get(call);
        if (role != Role.LEADER || applied < opening) {
            host.send(from, new LogMessage.Offered(call, new Answer.NotTaken("is not the leader")));
        } else if (known != null) {
            host.send(from, new LogMessage.Offered(call, new Answer.Agreed(known)));
        } else if (waiting.containsKey(call)) {
            waiting.put(call, from);
        } else if (!host.hasContact()) {
            host.send(from, new LogMessage.Offered(call,
                    new Answer.NotTaken("this leader has no contact to a majority of voters")));
        } else {
            waiting.put(call, from);
            replication.write(content);
        }
    }
}
