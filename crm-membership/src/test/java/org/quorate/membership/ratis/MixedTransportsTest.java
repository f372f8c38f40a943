package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.FreePorts;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.setup.VoterMarker;

/** Two voters, so that each commit needs both. Earlier releases use Ratis' own transport, on grpc-java. */
class MixedTransportsTest {

    private static final NodeName OURS = new NodeName("ours");
    private static final NodeName EARLIER = new NodeName("earlier");
    private static final Duration LIMIT = Duration.ofSeconds(30);
    /** Together these exceed each side's windows several times. */
    private static final int ENTRIES = 12;
    private static final Message LARGE = Message.valueOf("x".repeat(1 << 20));

    private final RaftGroupId group = RaftGroupId.randomId();
    private final Map<NodeName, HostPort> addresses = Map.of(OURS, FreePorts.next(), EARLIER,
            FreePorts.next());
    private final AtomicInteger refusals = new AtomicInteger();

    @Test
    void eachLeadsTheOtherAndTakesItsSubmissions(@TempDir Path data) throws IOException {
        try (var ours = start(OURS, data);
                var earlier = start(EARLIER, data);
                var client = RaftClient.newBuilder().setRaftGroup(ours.getDivision(group).getGroup())
                        .setProperties(earlier.getProperties()).build()) {
            lead(ours, earlier);
            for (int i = 0; i < ENTRIES; i++) {
                assertThat(client.getClientRpc().sendRequestAsyncUnordered(entry(ours))).succeedsWithin(LIMIT)
                        .matches(RaftClientReply::isSuccess);
            }
            assertThat(PeerConnections.of(ours).submit(entry(earlier)).getNotLeaderException()).isNotNull();
            lead(earlier, ours);
            refusals.set(2);
            for (int i = 0; i < ENTRIES; i++) {
                assertThat(PeerConnections.of(ours).submit(entry(earlier)).isSuccess()).isTrue();
            }
            lead(ours, earlier);
        }
    }

    @Test
    void theLibrarysRefusalsAreReadAndLeaveTheConnectionUsable(@TempDir Path data) throws IOException {
        try (var ours = start(OURS, data); var earlier = start(EARLIER, data)) {
            var ofAnotherGroup = RequestVoteRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setRequestorId(ours.getId().toByteString())
                            .setReplyId(earlier.getId().toByteString())
                            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.randomId())))
                    .build();
            lead(ours, earlier);
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() -> ours.getServerRpc().requestVote(ofAnotherGroup))
                        .hasMessageContaining("not found");
            }
        }
    }

    private void lead(RaftServer next, RaftServer other) {
        await().atMost(LIMIT).until(() -> {
            other.transferLeadership(
                    new TransferLeadershipRequest(ClientId.randomId(), other.getId(), group, 1,
                            next.getId(), 3000));
            return next.getDivision(group).getInfo().isLeaderReady();
        });
    }

    private RaftClientRequest entry(RaftServer leader) {
        return RaftClientRequest.newBuilder().setClientId(ClientId.randomId()).setServerId(leader.getId())
                .setGroupId(group).setCallId(CallId.getAndIncrement()).setMessage(LARGE)
                .setType(RaftClientRequest.writeRequestType()).build();
    }

    private RaftServer start(NodeName node, Path data) throws IOException {
        var settings = new LogSettings(node, new TreeMap<>(addresses), data.resolve(node.value()),
                Timings.DEFAULT);
        var marker = new VoterMarker(group.getUuid(), node, 1, VoterMarker.Log.NEVER_STARTED);
        var properties = RaftOptions.of(settings, LIMIT);
        if (node.equals(EARLIER)) {
            properties.set("raft.rpc.type", "GRPC");
            properties.set("raft.grpc.server.host", settings.listen().host());
            properties.setInt("raft.grpc.server.port", settings.listen().port());
            properties.set("raft.grpc.server.heartbeat.channel", "false");
            properties.set("raft.client.rpc.request.timeout", LIMIT.toSeconds() + "s");
        }
        var endpoint = new PeerTransport.Endpoint(settings.listen(), Optional.empty(),
                _ -> _ -> refusals.getAndDecrement() > 0 ? Optional.of("not now") : Optional.empty());
        var server = RaftServer.newBuilder().setServerId(RaftPeerId.valueOf(marker.peerId()))
                .setGroup(RaftPeers.atSetUp(settings, marker)).setProperties(properties)
                .setParameters(endpoint.asParameters())
                .setStateMachine(new BaseStateMachine()).setOption(RaftStorage.StartupOption.FORMAT).build();
        server.start();
        return server;
    }
}
