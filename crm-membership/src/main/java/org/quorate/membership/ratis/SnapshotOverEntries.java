package org.quorate.membership.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Installs a snapshot by the rules of Raft. Ratis assumes that the log ends before the snapshot does. A
 * longer log then fails at its next entry, or keeps entries that the snapshot contradicts. A node that
 * returns to a pair is sent a snapshot whatever its log holds.
 */
final class SnapshotOverEntries {

    private static final Duration TRUNCATION_LIMIT = Duration.ofSeconds(10);

    private SnapshotOverEntries() {}

    /** All entries must be on the disk, and none may be appended meanwhile. */
    static InstallSnapshotReplyProto install(RaftServer.Division replica, InstallSnapshotRequestProto chunk)
            throws IOException {
        var log = replica.getRaftLog();
        var end = TermIndex.valueOf(chunk.getSnapshotChunk().getTermIndex());
        long term = replica.getInfo().getCurrentTerm();
        boolean wouldBeTaken = chunk.getLeaderTerm() >= term && end.getIndex() > log.getLastCommittedIndex();
        var own = wouldBeTaken ? log.getTermIndex(end.getIndex()) : null;
        if (end.equals(own)) {
            return notNeeded(chunk, term);
        }
        if (own != null) {
            // The snapshot's entry is committed, so this one and all after it never will be.
            truncate(log, end.getIndex());
        }
        if (wouldBeTaken && chunk.getSnapshotChunk().getDone()
                && chunk.hasLastRaftConfigurationLogEntryProto()) {
            // Ratis stores the peers after the snapshot. A crash in between would keep the former ones.
            new PeersFile(replica.getRaftStorage().getStorageDir().getCurrentDir().toPath())
                    .store(chunk.getLastRaftConfigurationLogEntryProto());
        }
        return replica.getRaftServer().installSnapshot(chunk);
    }

    private static void truncate(RaftLog log, long from) throws IOException {
        try {
            var _ = log.truncate(from).copy().orTimeout(TRUNCATION_LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new IOException("the entries that a snapshot contradicts cannot be removed", e);
        }
    }

    /** What Ratis answers if it has committed the snapshot's entries. */
    private static InstallSnapshotReplyProto notNeeded(InstallSnapshotRequestProto chunk, long term) {
        var header = chunk.getServerRequest();
        return InstallSnapshotReplyProto.newBuilder().setResult(InstallSnapshotResult.ALREADY_INSTALLED)
                .setTerm(term).setRequestIndex(chunk.getSnapshotChunk().getRequestIndex())
                .setServerReply(RaftRpcReplyProto.newBuilder().setRequestorId(header.getRequestorId())
                        .setReplyId(header.getReplyId()).setRaftGroupId(header.getRaftGroupId())
                        .setSuccess(true))
                .build();
    }
}
