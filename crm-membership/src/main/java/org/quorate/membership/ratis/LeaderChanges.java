package org.quorate.membership.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.LifeCycle;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.VoterMarker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the leader of the log: transfers leadership, steps down, or starts an election. Calls block. */
final class LeaderChanges {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderChanges.class);
    private static final Duration TRANSFER_LIMIT = Duration.ofMillis(700);
    private static final Duration REST_LIMIT = Duration.ofMillis(500);
    private static final Duration REST_POLL = Duration.ofMillis(1);

    private static final Duration CANDIDACY_POLL = Duration.ofMillis(10);

    private final NodeName self;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final RaftGroupId group;
    private final RaftPeers peers;
    private final ClientId client;
    private final LongSupplier calls;

    LeaderChanges(VoterMarker marker, RaftServer server, RaftPeers peers, ClientId client, LongSupplier calls)
            throws IOException {
        this.self = marker.node();
        this.server = server;
        this.group = RaftGroupId.valueOf(marker.cluster());
        this.division = server.getDivision(group);
        this.peers = peers;
        this.client = client;
        this.calls = calls;
    }

    void handOver(NodeName to) {
        if (!awaitRest()) {
            LOG.info("leadership not handed to {}: the log was never idle", to);
            return;
        }
        peers.idOf(to).ifPresent(target -> transfer(Optional.of(target)));
    }

    /**
     * Hands leadership to another voter if this node leads, so that a shutdown does not look like a failure.
     */
    void handOver() {
        if (division.getInfo().isLeader()) {
            var _ = awaitRest();
        }
        for (var other : peers.stable()) {
            if (!division.getInfo().isLeader()) {
                return;
            }
            if (!other.node().equals(self)) {
                transfer(peers.idOf(other.node()));
            }
        }
    }

    void resign() {
        transfer(Optional.empty());
    }

    /**
     * Starts an election without a pre-vote, which is safe because votes still decide. Voters that were cut
     * off may have raised their term in vain. Their answer ends the election, so this node stands once more,
     * above that term. The next candidate has not heard of it, and would fail in the same way.
     */
    void stand(NodeName silentLeader, long term, BooleanSupplier isRivalUnderWay) {
        long askedIn = term();
        awaitOpenElections(isRivalUnderWay);
        if (term() != askedIn || !becomeCandidate(silentLeader, term)) {
            return;
        }
        awaitOpenElections(isRivalUnderWay);
        if (term() > askedIn + 1 && !isRivalUnderWay.getAsBoolean()) {
            var _ = becomeCandidate(self, 0);
        }
    }

    /** Under this lock no vote or change of role is half done. Only an election of Ratis' own ignores it. */
    long term() {
        synchronized (division) {
            return division.getInfo().getCurrentTerm();
        }
    }

    private boolean becomeCandidate(NodeName silentLeader, long term) {
        try {
            // Ratis changes its role only under this lock.
            synchronized (division) {
                if (!mayStand(silentLeader, term)) {
                    return false;
                }
                RatisInternals.stand(division);
            }
            LOG.info("this node stands for election: leader={} term={}",
                    silentLeader.equals(self) ? "none" : "silent " + silentLeader,
                    division.getInfo().getCurrentTerm());
            return true;
        } catch (RuntimeException e) {
            LOG.info("this node does not stand for election: {}", e.getMessage());
            return false;
        }
    }

    /**
     * Waits until this node is no candidate. If Ratis began that by itself, its requests may have been lost
     * just before the network returned, and this node's turn would then pass unused. Without a leader it also
     * waits for the winner of another's election.
     */
    private void awaitOpenElections(BooleanSupplier isRivalUnderWay) {
        var info = division.getInfo();
        long until = System.nanoTime() + RatisAgreedLog.REQUEST_TIMEOUT.toNanos();
        while ((info.isCandidate() || (info.getLeaderId() == null && isRivalUnderWay.getAsBoolean()))
                && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(CANDIDACY_POLL.toNanos());
        }
    }

    /** Ratis shuts down a candidate that is not a peer. */
    private boolean mayStand(NodeName silentLeader, long term) {
        var info = division.getInfo();
        var leader = info.getLeaderId();
        boolean asSupposed = silentLeader.equals(self)
                ? leader == null
                : leader != null && info.getCurrentTerm() == term
                        && VoterMarker.nodeOf(leader.toString()).equals(silentLeader);
        return asSupposed && info.isFollower() && info.getLifeCycleState() == LifeCycle.State.RUNNING
                && peers.idOf(self).filter(server.getId()::equals).isPresent();
    }

    /**
     * Waits for the log to be at rest before a transfer. The target stands for election with the log that it
     * has. If any entry is appended before its vote request, even a metadata entry, the others refuse it.
     * Where both votes are needed, there is then no leader until Raft's own timeout.
     */
    private boolean awaitRest() {
        long until = System.nanoTime() + REST_LIMIT.toNanos();
        while (!isAtRest()) {
            if (System.nanoTime() - until > 0) {
                return false;
            }
            LockSupport.parkNanos(REST_POLL.toNanos());
        }
        return true;
    }

    private boolean isAtRest() {
        var log = division.getRaftLog();
        var last = log.getLastEntryTermIndex();
        try {
            return last != null && LogRest.isAtRest(last.getIndex(), log::get);
        } catch (RaftLogIOException e) {
            return false;
        }
    }

    /** Transfers leadership, or just steps down if there is no target. Blocks until it succeeds or fails. */
    private void transfer(Optional<RaftPeerId> target) {
        if (!division.getInfo().isLeader() || target.filter(server.getId()::equals).isPresent()) {
            return;
        }
        try {
            server.transferLeadership(new TransferLeadershipRequest(client, server.getId(), group,
                    calls.getAsLong(), target.orElse(null), TRANSFER_LIMIT.toMillis()));
        } catch (IOException | RuntimeException e) {
            LOG.info("leadership not handed to {}: {}", target.map(RaftPeerId::toString).orElse("anyone"),
                    e.getMessage());
        }
    }
}
