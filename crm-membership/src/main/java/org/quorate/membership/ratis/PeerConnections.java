package org.quorate.membership.ratis;

import org.apache.ratis.protocol.RaftPeer;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.quorate.membership.NodeName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the connections to the other voters ready for an election. */
final class PeerConnections {

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final RaftPeers peers;
    private final Submitter submitter;

    PeerConnections(RaftServer server, RaftServer.Division division, RaftPeers peers, Submitter submitter) {
        this.server = server;
        this.division = division;
        this.peers = peers;
        this.submitter = submitter;
    }

    /**
     * Opens the connections to the leader and the other voters in advance. A first TLS connection takes
     * longer than the rest of an election.
     */
    void warm() {
        var leader = division.getInfo().getLeaderId();
        if (leader != null) {
            submitter.warm(leader);
        }
        for (var peer : peers.known()) {
            if (!peer.getId().equals(server.getId())) {
                warm(peer.getId());
            }
        }
    }

    /** Sends a request that a follower answers at once with "not the leader". */
    private void warm(RaftPeerId peer) {
        var request = RaftRpcRequestProto.newBuilder().setRequestorId(server.getId().toByteString())
                .setReplyId(peer.toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(division.getMemberId().getGroupId()));
        try {
            var _ = server.getServerRpc().async()
                    .readIndexAsync(ReadIndexRequestProto.newBuilder().setServerRequest(request).build())
                    .exceptionally(_ -> ReadIndexReplyProto.getDefaultInstance());
        } catch (IOException | RuntimeException e) {
            LOG.debug("no connection to {}: {}", peer, e.getMessage());
        }
    }

    /**
     * After an outage TCP waits about as long again before it retransmits, and gRPC up to two minutes before
     * it connects. New connections work at once.
     */
    void reconnect(NodeName node) {
        peers.idOf(node).ifPresent(this::drop);
    }

    /**
     * Ratis would wait 6 s for its connections to a dead peer to drain. A pair cannot shoot until it has
     * closed.
     */
    void closeServer() throws IOException {
        division.close();
        peers.known().stream().map(RaftPeer::getId).filter(peer -> !peer.equals(server.getId()))
                .forEach(this::drop);
        server.close();
    }

    private void drop(RaftPeerId peer) {
        var outage = new IOException("the connections to " + peer + " are dropped");
        // Ratis waits 3 s for each old connection to drain, unless the thread is interrupted.
        Thread.currentThread().interrupt();
        try {
            server.getServerRpc().handleException(peer, outage, true);
            submitter.reconnect(peer, outage);
        } catch (RuntimeException e) {
            LOG.debug("connections to {} not replaced: {}", peer, e.toString());
        } finally {
            var _ = Thread.interrupted();
        }
    }
}
