package org.quorate.membership.ratis;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.ProtoUtils;
import org.quorate.membership.grpc.GrpcServer;

/** Hands other voters' requests to Ratis. Thread-safe. */
final class PeerRequests {

    private final RaftServer server;
    /** The batches of entries that Ratis has not answered yet. */
    private final AtomicInteger openBatches = new AtomicInteger();
    private boolean isClosed;

    PeerRequests(RaftServer server) {
        this.server = server;
    }

    GrpcServer.Responder behind(PeerTransport.Gate gate) {
        return (path, request) -> {
            if (path.equals(TestedConnection.TEST.path())) {
                return CompletableFuture.completedFuture(new byte[0]);
            }
            var method = RaftMethod.at(path)
                    .orElseThrow(() -> new IOException("a voter does not offer " + path));
            return reply(method, request, gate).thenApply(MessageLite::toByteArray);
        };
    }

    private CompletableFuture<? extends MessageLite> reply(RaftMethod method, byte[] request,
            PeerTransport.Gate gate)
            throws IOException {
        return switch (method) {
            case VOTE -> CompletableFuture.completedFuture(
                    server.requestVote(admitted(RequestVoteRequestProto.parseFrom(request), gate)));
            case STAND -> CompletableFuture.completedFuture(
                    server.startLeaderElection(
                            admitted(StartLeaderElectionRequestProto.parseFrom(request), gate)));
            case APPEND ->
                append(committingOnlyItsOwn(admitted(AppendEntriesRequestProto.parseFrom(request), gate)));
            case SNAPSHOT -> CompletableFuture
                    .completedFuture(install(InstallSnapshotRequestProto.parseFrom(request), gate));
            case SUBMIT -> submit(ClientProtoUtils
                    .toRaftClientRequest(admitted(RaftClientRequestProto.parseFrom(request), gate)))
                    .thenApply(ClientProtoUtils::toRaftClientReplyProto);
        };
    }

    static <T> T admitted(T request, PeerTransport.Gate gate) throws IOException {
        var refusal = gate.refusal(request);
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        return request;
    }

    /** Asks the replica itself. The server would hand the request to another thread, and wait for that. */
    private CompletableFuture<RaftClientReply> submit(RaftClientRequest request) throws IOException {
        return ((RaftClientAsynchronousProtocol) server.getDivision(request.getRaftGroupId()))
                .submitClientRequestAsync(request);
    }

    /**
     * Acknowledges only what is on the disk. Ratis acknowledges a repeated entry at once, even if the first
     * copy is still being written. The leader would count that toward a commit.
     */
    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
            throws IOException {
        var division = divisionFor(request.getServerRequest());
        var replied = request.getEntriesCount() == 0
                ? server.appendEntriesAsync(request)
                : appendBatch(division, request);
        return replied.thenApply(reply -> {
            long flushed = division.getRaftLog().getFlushIndex();
            return reply.getMatchIndex() > flushed ? reply.toBuilder().setMatchIndex(flushed).build() : reply;
        });
    }

    /**
     * A request without a previous entry vouches only for those that it carries. Ratis would commit one more,
     * which may be a deposed leader's, and then refuse the right one for ever.
     */
    private static AppendEntriesRequestProto committingOnlyItsOwn(AppendEntriesRequestProto request) {
        return request.hasPreviousLog()
                ? request
                : request.toBuilder()
                        .setLeaderCommit(Math.min(request.getLeaderCommit(), request.getEntriesCount() - 1L))
                        .build();
    }

    /**
     * Checks the leader's term and appends in one step. Ratis leaves the division's monitor between the two.
     * A vote in that gap would go to a candidate that lacks entries which this voter then acknowledges.
     *
     * <p>A leader or candidate first steps down, through a request without entries. Ratis then waits for
     * threads that need the monitor. This object's own lock keeps the log from changing under a snapshot.
     */
    private synchronized CompletableFuture<AppendEntriesReplyProto> appendBatch(RaftServer.Division division,
            AppendEntriesRequestProto batch) throws IOException {
        if (wouldStepDown(division, batch)) {
            var _ = server.appendEntriesAsync(
                    batch.toBuilder().clearEntries().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build());
        }
        synchronized (division) {
            if (wouldStepDown(division, batch)) {
                throw new IOException("this voter does not follow the sender yet");
            }
            var replied = server.appendEntriesAsync(batch);
            openBatches.incrementAndGet();
            return replied.whenComplete((_, _) -> openBatches.decrementAndGet());
        }
    }

    private static boolean wouldStepDown(RaftServer.Division division, AppendEntriesRequestProto batch) {
        var info = division.getInfo();
        return (info.isLeader() || info.isCandidate()) && batch.getLeaderTerm() >= info.getCurrentTerm();
    }

    private RaftServer.Division divisionFor(RaftRpcRequestProto request) throws IOException {
        return server.getDivision(ProtoUtils.toRaftGroupId(request.getRaftGroupId()));
    }

    /** One chunk at a time: two transfers would write raft-meta.conf through the same temporary file. */
    private synchronized InstallSnapshotReplyProto install(InstallSnapshotRequestProto chunk,
            PeerTransport.Gate gate)
            throws IOException {
        if (isClosed) {
            throw new IOException("this voter has closed");
        }
        if (!admitted(chunk, gate).hasSnapshotChunk()) {
            return server.installSnapshot(chunk);
        }
        var division = divisionFor(chunk.getServerRequest());
        var last = division.getRaftLog().getLastEntryTermIndex();
        if (openBatches.get() > 0
                || (last != null && last.getIndex() > division.getRaftLog().getFlushIndex())) {
            throw new IOException("this voter is still writing entries");
        }
        return SnapshotOverEntries.install(division, chunk);
    }

    /** Waits for a chunk that is being written, because the folder may be opened again at once. */
    synchronized void close() {
        isClosed = true;
    }
}
