package org.quorate.membership.ratis;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftClientReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.IOUtils;
import org.quorate.membership.HostPort;
import org.quorate.membership.Link;
import org.quorate.membership.setup.VoterMarker;

/** A replica's ports, and its connections to the other replicas. Thread-safe. */
final class PeerConnections implements RaftServerRpc {

    static final Duration TICK = Duration.ofSeconds(1);
    /** At a start, the handshakes would delay the first resources. */
    private static final Duration FIRST_TICK = Duration.ofSeconds(2);
    /** The follower answers a snapshot's last chunk only when the whole of it is on its disk. */
    private static final Duration CHUNK_LIMIT = Duration.ofSeconds(20);

    private final RaftServer server;
    private final PeerTransport.Endpoint endpoint;
    private final PeerRequests requests;
    private final Duration requestLimit;
    private final Map<RaftPeerId, PeerRoutes> clients = new ConcurrentHashMap<>();
    private final LogPorts ports;
    private volatile boolean isClosed;

    PeerConnections(RaftServer server, PeerTransport.Endpoint endpoint) {
        this.server = server;
        this.endpoint = endpoint;
        requests = new PeerRequests(server);
        ports = new LogPorts(endpoint, requests);
        requestLimit = Duration.ofMillis(
                RaftServerConfigKeys.Rpc.requestTimeout(server.getProperties())
                        .toLong(TimeUnit.MILLISECONDS));
    }

    static PeerConnections of(RaftServer server) {
        return (PeerConnections) server.getServerRpc();
    }

    @Override
    public void start() throws IOException {
        ports.start();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return new InetSocketAddress(endpoint.listen().host(), endpoint.listen().port());
    }

    @Override
    public RpcType getRpcType() {
        return server.getRpcType();
    }

    /** A peer keeps its first address. One that moves gets a new id. */
    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        for (var peer : peers) {
            clients.computeIfAbsent(peer.getId(),
                    id -> new PeerRoutes(HostPort.parse(peer.getAddress()), endpoint,
                            () -> endpoint.links().to(VoterMarker.nodeOf(id.toString()))));
        }
    }

    /**
     * Tests the connections to those peers until the replica closes. That also opens them in advance: a first
     * TLS connection takes longer than the rest of an election.
     */
    void keepTesting(Supplier<Collection<RaftPeer>> peers) {
        Thread.ofPlatform().name("log-links").daemon().start(() -> {
            LockSupport.parkNanos(FIRST_TICK.toNanos());
            while (!isClosed) {
                ports.openMissing();
                peers.get().forEach(peer -> client(peer.getId()).ifPresent(PeerRoutes::tick));
                LockSupport.parkNanos(TICK.toNanos());
            }
        });
    }

    Optional<CompletableFuture<byte[]>> give(RaftPeerId peer, byte[] command) {
        return client(peer).map(routes -> routes.give(command));
    }

    Link.Passage passage(RaftPeerId peer, int link) {
        return client(peer).map(routes -> routes.passage(link)).orElse(Link.Passage.UNKNOWN);
    }

    /** After an outage TCP waits about as long again before it retransmits. A new connection does not. */
    void reconnect(RaftPeerId peer) {
        client(peer).ifPresent(PeerRoutes::disconnect);
    }

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean shouldReconnect) {
        if (shouldReconnect) {
            reconnect(peer);
        }
    }

    private Optional<PeerRoutes> client(RaftPeerId peer) {
        return peer.equals(server.getId()) ? Optional.empty() : Optional.ofNullable(clients.get(peer));
    }

    /** The caller must cancel a reply that does not come. */
    CompletableFuture<byte[]> send(RaftMethod method, RaftRpcRequestProto header, MessageLite request) {
        var peer = RaftPeerId.valueOf(header.getReplyId());
        return client(peer).map(client -> client.call(method, request.toByteArray()))
                .orElseGet(() -> CompletableFuture
                        .failedFuture(new IOException(peer + " has no known address")));
    }

    static byte[] await(CompletableFuture<byte[]> reply, Duration limit) throws IOException {
        try {
            return reply.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw IOUtils.toIOException(e);
        } catch (TimeoutException e) {
            throw new IOException("the peer has not answered in time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw IOUtils.toInterruptedIOException("the reply is no longer needed", e);
        } finally {
            reply.cancel(false);
        }
    }

    /** Blocks until the leader has applied or refused the entry. */
    RaftClientReply submit(RaftClientRequest entry) throws IOException {
        var request = ClientProtoUtils.toRaftClientRequestProto(entry);
        return ClientProtoUtils.toRaftClientReply(RaftClientReplyProto
                .parseFrom(await(send(RaftMethod.SUBMIT, request.getRpcRequest(), request), requestLimit)));
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return RequestVoteReplyProto
                .parseFrom(await(send(RaftMethod.VOTE, request.getServerRequest(), request), requestLimit));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return StartLeaderElectionReplyProto
                .parseFrom(await(send(RaftMethod.STAND, request.getServerRequest(), request), requestLimit));
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return AppendEntriesReplyProto
                .parseFrom(await(send(RaftMethod.APPEND, request.getServerRequest(), request), requestLimit));
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return InstallSnapshotReplyProto.parseFrom(
                await(send(RaftMethod.SNAPSHOT, request.getServerRequest(), request), CHUNK_LIMIT));
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        clients.values().forEach(PeerRoutes::close);
        ports.close();
        requests.close();
    }
}
