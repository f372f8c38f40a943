package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.FreePorts;
import org.quorate.membership.HostPort;
import org.quorate.membership.KnownLinks;
import org.quorate.membership.NodeName;
import org.quorate.membership.RemoteCommandHandler;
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

    @ParameterizedTest
    @CsvSource({"ours, earlier", "earlier, ours"})
    void aJoiningVoterGetsTheSnapshotWhole(NodeName from, NodeName to, @TempDir Path data)
            throws IOException {
        try (var leader = start(from, data, List.of(peer(from))); var joining = start(to, data, List.of())) {
            await().atMost(LIMIT).until(leader.getDivision(group).getInfo()::isLeaderReady);
            assertThat(leader.submitClientRequest(entry(leader)).isSuccess()).isTrue();
            assertThat(leader.snapshotManagement(SnapshotManagementRequest.newCreate(ClientId.randomId(),
                    leader.getId(), group, 1, LIMIT.toMillis(), 1)).isSuccess()).isTrue();
            await().atMost(LIMIT)
                    .until(() -> leader.setConfiguration(new SetConfigurationRequest(ClientId.randomId(),
                            leader.getId(), group, 1, List.of(peer(from), peer(to)))).isSuccess());
            await().atMost(LIMIT)
                    .until(() -> joining.getDivision(group).getStateMachine().getLatestSnapshot() != null);
            assertThat(snapshot(joining)).hasSameBinaryContentAs(snapshot(leader));
        }
    }

    private Path snapshot(RaftServer server) throws IOException {
        return server.getDivision(group).getStateMachine().getLatestSnapshot().getFiles().getFirst()
                .getPath();
    }

    /** Its snapshots are a dozen chunks of noise. */
    private static final class NoisyState extends BaseStateMachine {

        private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

        @Override
        public void initialize(RaftServer server, RaftGroupId id, RaftStorage folder) throws IOException {
            super.initialize(server, id, folder);
            getLifeCycle().startAndTransition(() -> storage.init(folder));
        }

        @Override
        public SimpleStateMachineStorage getStateMachineStorage() {
            return storage;
        }

        @Override
        public long takeSnapshot() throws IOException {
            var last = getLastAppliedTermIndex();
            var noise = new byte[6 << 20];
            new Random(1).nextBytes(noise);
            var file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
            Files.write(file.toPath(), noise);
            MD5FileUtil.computeAndSaveMd5ForFile(file);
            return storage.loadLatestSnapshot().getIndex();
        }

        @Override
        public void pause() {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }

        @Override
        public void reinitialize() {
            getLifeCycle().startAndTransition(
                    () -> setLastAppliedTermIndex(storage.loadLatestSnapshot().getTermIndex()));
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

    private RaftPeer peer(NodeName node) {
        return RaftPeer.newBuilder().setId(VoterMarker.peerId(group.getUuid(), node, 1))
                .setAddress(String.valueOf(addresses.get(node))).build();
    }

    private RaftServer start(NodeName node, Path data) throws IOException {
        return start(node, data, List.of(peer(OURS), peer(EARLIER)));
    }

    private RaftServer start(NodeName node, Path data, List<RaftPeer> peers) throws IOException {
        var settings = new LogSettings(node, new TreeMap<>(addresses), data.resolve(node.value()),
                Timings.DEFAULT);
        var properties = RaftOptions.of(settings, LIMIT);
        if (node.equals(EARLIER)) {
            properties.set("raft.rpc.type", "GRPC");
            properties.set("raft.grpc.server.host", settings.listen().host());
            properties.setInt("raft.grpc.server.port", settings.listen().port());
            properties.set("raft.grpc.server.heartbeat.channel", "false");
            properties.set("raft.client.rpc.request.timeout", LIMIT.toSeconds() + "s");
        }
        var endpoint = new PeerTransport.Endpoint(settings.listen(), KnownLinks.NONE,
                RemoteCommandHandler.NOBODY,
                Optional.empty(),
                _ -> _ -> refusals.getAndDecrement() > 0 ? Optional.of("not now") : Optional.empty());
        var server = RaftServer.newBuilder().setServerId(peer(node).getId())
                .setGroup(RaftGroup.valueOf(group, peers)).setProperties(properties)
                .setParameters(endpoint.asParameters())
                .setStateMachine(new NoisyState()).setOption(RaftStorage.StartupOption.FORMAT).build();
        server.start();
        return server;
    }
}
