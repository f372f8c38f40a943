package org.quorate.membership.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Sends the leader's log to one follower, on one thread. One batch is under way at a time, and only its reply
 * moves the follower's position on. Heartbeats go beside it, so a follower's slow disk costs no election.
 */
final class Replicator extends LogAppenderBase {

    private static final Duration REPLY_LIMIT = Duration.ofSeconds(10);
    private static final long LONGEST_PAUSE_MS = 200;

    private final AwaitForSignal signal = new KeptSignal("replicator");
    private final List<Sent> unanswered = new ArrayList<>();
    /** The batch or probe that the next one waits for. */
    private @Nullable Sent awaited;
    /** A follower that does not answer is probed with heartbeats, which cost less than batches. */
    private boolean isAnswering = true;
    private long pauseMs;
    private long pausedUntil = System.nanoTime();

    /** @param next the follower's next index when it was sent */
    private record Sent(long next, boolean hasEntries, Timestamp at, CompletableFuture<byte[]> reply) {}

    Replicator(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        super(server, state, follower);
    }

    /** After a lost signal, an entry would wait for the next heartbeat. */
    @Override
    public AwaitForSignal getEventAwaitForSignal() {
        return signal;
    }

    @Override
    public long getCallId() {
        return CallId.get();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return CallId.getComparator();
    }

    @Override
    public void run() throws InterruptedException, IOException {
        try {
            while (isRunning()) {
                takeReplies();
                if (getHeartbeatWaitTimeMs() <= 0) {
                    var _ = send(newAppendEntriesRequest(CallId.getAndIncrement(), true));
                }
                if (awaited == null && pausedUntil - System.nanoTime() <= 0) {
                    sendMissing();
                }
                long waitNanos = TimeUnit.MILLISECONDS.toNanos(getHeartbeatWaitTimeMs());
                if (awaited == null && hasAppendEntries()) {
                    waitNanos = Math.min(waitNanos, pausedUntil - System.nanoTime());
                }
                var _ = signal.await(waitNanos, TimeUnit.NANOSECONDS);
            }
        } finally {
            unanswered.forEach(sent -> sent.reply().cancel(false));
        }
    }

    private void sendMissing() throws IOException {
        // Until there is a snapshot, each search for one lists a folder.
        var snapshot = isAnswering && shouldInstallSnapshot(true) ? shouldInstallSnapshot() : null;
        if (snapshot != null) {
            install(snapshot);
        } else if (hasAppendEntries()) {
            awaited = send(newAppendEntriesRequest(CallId.getAndIncrement(), !isAnswering));
            if (awaited == null) {
                pause();
            }
        }
    }

    /** A request that was built while this node stepped down may hold its successor's entries. */
    private @Nullable Sent send(@Nullable AppendEntriesRequestProto request) {
        if (request == null || !isRunning()) {
            return null;
        }
        resetHeartbeatTrigger();
        var sent = new Sent(getFollower().getNextIndex(), request.getEntriesCount() > 0,
                Timestamp.currentTime(),
                PeerConnections.of(getServer().getRaftServer()).send(RaftMethod.APPEND,
                        request.getServerRequest(), request));
        getFollower().updateLastRpcSendTime(!sent.hasEntries());
        unanswered.add(sent);
        var _ = sent.reply().whenComplete((_, _) -> signal.signal());
        return sent;
    }

    private void takeReplies() {
        for (var sent : List.copyOf(unanswered)) {
            if (sent.reply().isDone() || sent.at().elapsedTimeMs() > REPLY_LIMIT.toMillis()) {
                unanswered.remove(sent);
                if (sent.equals(awaited)) {
                    awaited = null;
                }
                try {
                    take(sent, AppendEntriesReplyProto
                            .parseFrom(PeerConnections.await(sent.reply(), Duration.ZERO)));
                } catch (IOException e) {
                    failed(e);
                }
            }
        }
    }

    private void take(Sent sent, AppendEntriesReplyProto reply) {
        var follower = getFollower();
        follower.updateLastRpcResponseTime();
        follower.updateLastRespondedAppendEntriesSendTime(sent.at());
        isAnswering = true;
        switch (reply.getResult()) {
            case SUCCESS -> acknowledged(sent, reply);
            case NOT_LEADER -> heed(reply.getTerm());
            case INCONSISTENCY -> {
                // A heartbeat's reply is outdated once the position has moved.
                if (sent.next() == follower.getNextIndex()) {
                    follower.setNextIndex(getNextIndexForInconsistency(
                            sent.hasEntries() ? sent.next() : RaftLog.INVALID_LOG_INDEX,
                            reply.getNextIndex()));
                    pauseUnlessBelow(sent.next());
                }
            }
            case UNRECOGNIZED -> pause();
        }
        getLeaderState().onAppendEntriesReply(this, reply);
    }

    /** The search for the last common entry goes back one entry at a time, and must not be slowed. */
    private void pauseUnlessBelow(long next) {
        if (getFollower().getNextIndex() >= next) {
            pause();
        }
    }

    private void acknowledged(Sent sent, AppendEntriesReplyProto reply) {
        var follower = getFollower();
        getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
        if (!sent.hasEntries()) {
            return;
        }
        follower.updateNextIndex(reply.getMatchIndex() + 1);
        if (follower.updateMatchIndex(reply.getMatchIndex())) {
            getLeaderState().onFollowerSuccessAppendEntries(follower);
        }
        if (reply.getMatchIndex() < sent.next()) {
            pause();
        } else {
            pauseMs = 0;
        }
    }

    private void install(SnapshotInfo snapshot) {
        var follower = getFollower();
        try {
            for (var chunk : newInstallSnapshotRequests(UUID.randomUUID().toString(), snapshot)) {
                if (!isRunning()) {
                    return;
                }
                follower.updateLastRpcSendTime(false);
                var reply = getServerRpc().installSnapshot(chunk);
                follower.updateLastRpcResponseTime();
                if (reply.getResult() == InstallSnapshotResult.ALREADY_INSTALLED) {
                    break;
                }
                if (reply.getResult() != InstallSnapshotResult.SUCCESS) {
                    heed(reply.getTerm());
                    return;
                }
            }
            follower.setSnapshotIndex(snapshot.getIndex());
            follower.setAttemptedToInstallSnapshot();
        } catch (IOException | IllegalStateException e) {
            failed(e);
        }
    }

    /**
     * Steps down into a follower's higher term. Ratis' public method ignores a replica that is being added,
     * which then refuses the leader for ever. One that returns to a pair can have stood for election.
     */
    private void heed(long term) {
        pause();
        if (term > getServer().getInfo().getCurrentTerm()) {
            RatisInternals.stepDown(getLeaderState(), term);
        }
    }

    private void failed(Exception why) {
        LOG.debug("{} does not answer: {}", getFollowerId(), why.getMessage());
        isAnswering = false;
        pause();
    }

    /** The pause doubles until the follower makes progress. Failures during a pause count as one. */
    private void pause() {
        long now = System.nanoTime();
        if (pausedUntil - now <= 0) {
            pauseMs = Math.clamp(2 * pauseMs, 1, LONGEST_PAUSE_MS);
            pausedUntil = now + TimeUnit.MILLISECONDS.toNanos(pauseMs);
        }
    }
}
