package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.FreePorts;
import org.quorate.membership.HostPort;
import org.quorate.membership.KnownLinks;
import org.quorate.membership.LogPeer;
import org.quorate.membership.NodeName;
import org.quorate.membership.RemoteCommandHandler;
import org.quorate.membership.Timings;
import org.quorate.membership.setup.VoterMarker;

/** Replicas of Ratis that never stand for election by themselves. */
class LeaderChangesTest {

    private static final NodeName ONE = new NodeName("n1");
    private static final NodeName OTHER = new NodeName("n2");
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final long RAISED_TERM = 5;

    private final RaftGroupId group = RaftGroupId.valueOf(UUID.randomUUID());
    private final Map<NodeName, HostPort> addresses = Map.of(ONE, FreePorts.next(), OTHER, FreePorts.next());

    @Test
    void aCandidateWhoseTermIsTooLowWinsInTheSameTurn(@TempDir Path data) throws IOException {
        try (var one = start(ONE, data); var other = start(OTHER, data)) {
            raiseTerm(one, other);
            var division = one.getDivision(group);
            var client = ClientId.randomId();
            var peers = new RaftPeers(marker(ONE), one, division, client, () -> 1);

            new LeaderChanges(marker(ONE), one, peers, client, () -> 1).stand(ONE, 0, () -> false);

            await().atMost(LIMIT).until(division.getInfo()::isLeader);
            assertThat(division.getInfo().getCurrentTerm()).isEqualTo(RAISED_TERM + 1);
        }
    }

    /** A node of a pair whose log has no third replica concludes that there is no majority without it. */
    @Test
    void aThirdReplicaMakesNoMajorityUntilBothOthersKnowOfIt(@TempDir Path data) throws IOException {
        var newcomer = new LogPeer(new NodeName("n3"), 1, FreePorts.next());
        try (var one = start(ONE, data);
                var third = start(newcomer.node(), data,
                        Map.of(newcomer.node(), newcomer.address()))) {
            var division = one.getDivision(group);
            var client = ClientId.randomId();
            var peers = new RaftPeers(marker(ONE), one, division, client, () -> 1);
            try (var other = start(OTHER, data)) {
                raiseTerm(one, other);
                new LeaderChanges(marker(ONE), one, peers, client, () -> 1).stand(ONE, 0, () -> false);
                await().atMost(LIMIT).until(division.getInfo()::isLeaderReady);
            }
            var three = new TreeSet<>(peers.stable());
            three.add(newcomer);

            var _ = peers.change(peers.stable(), three, LIMIT);

            var joining = third.getDivision(group);
            await().atMost(LIMIT).until(() -> joining.getRaftConf().getCurrentPeers().size() == 3);
            assertThat(joining.getRaftConf().getPreviousPeers()).hasSize(2);
            await().during(Duration.ofSeconds(1)).until(() -> division.getRaftLog()
                    .getLastCommittedIndex() < joining.getRaftConf().getLogEntryIndex());

            new LeaderChanges(marker(ONE), one, peers, client, () -> 1).resign();
            RatisInternals.stand(joining);

            await().atMost(LIMIT).until(() -> third.getId()
                    .equals(division.getRaftStorage().getMetadataFile().getMetadata().getVotedFor()));
            await().during(Duration.ofSeconds(1)).until(() -> !joining.getInfo().isLeader());
        }
    }

    /** This also opens the connection, as a daemon does in advance. */
    private void raiseTerm(RaftServer from, RaftServer of) throws IOException {
        from.getServerRpc().requestVote(RequestVoteRequestProto.newBuilder().setCandidateTerm(RAISED_TERM)
                .setServerRequest(RaftRpcRequestProto.newBuilder().setRequestorId(from.getId().toByteString())
                        .setReplyId(of.getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
                .build());
    }

    private VoterMarker marker(NodeName node) {
        return new VoterMarker(group.getUuid(), node, 1, VoterMarker.Log.NEVER_STARTED);
    }

    private RaftServer start(NodeName node, Path data) throws IOException {
        return start(node, data, addresses);
    }

    /** A replica that knows only itself waits to be added. */
    private RaftServer start(NodeName node, Path data, Map<NodeName, HostPort> known) throws IOException {
        var settings = new LogSettings(node, new TreeMap<>(known), data.resolve(node.value()),
                Timings.DEFAULT);
        var properties = RaftOptions.of(settings, LIMIT);
        for (var timeout : new String[]{"raft.server.rpc.timeout",
                "raft.server.rpc.first-election.timeout"}) {
            properties.set(timeout + ".min", "60s");
            properties.set(timeout + ".max", "90s");
        }
        var server = RaftServer.newBuilder().setServerId(RaftPeerId.valueOf(marker(node).peerId()))
                .setGroup(known.size() == 1
                        ? RaftGroup.valueOf(group)
                        : RaftPeers.atSetUp(settings, marker(node)))
                .setProperties(properties)
                .setParameters(
                        new PeerTransport.Endpoint(settings.listen(), KnownLinks.NONE,
                                RemoteCommandHandler.NOBODY,
                                Optional.empty(),
                                _ -> _ -> Optional.empty()).asParameters())
                .setStateMachine(new BaseStateMachine()).setOption(RaftStorage.StartupOption.FORMAT).build();
        server.start();
        return server;
    }
}
