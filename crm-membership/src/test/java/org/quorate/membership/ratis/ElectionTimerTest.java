package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.FreePorts;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.setup.VoterMarker;

/** A real follower, whose leader sends one heartbeat of Raft's and no other. */
class ElectionTimerTest {

    private static final NodeName LEADER = new NodeName("leader");
    private static final NodeName FOLLOWER = new NodeName("follower");
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final long TERM = 3;

    private final RaftGroupId group = RaftGroupId.randomId();

    @Test
    void aFollowerKeepsItsLeaderOnlyWhileTheTimerIsRestarted(@TempDir Path data) throws IOException {
        try (var server = follower(data)) {
            server.start();
            var division = server.getDivision(group);
            var timer = new ElectionTimer(division);
            assertThat(timer.restart(division.getInfo().getCurrentTerm())).as("it has no leader").isFalse();
            server.appendEntries(
                    AppendEntriesRequestProto.newBuilder().setLeaderTerm(TERM).setLeaderCommit(-1)
                            .setServerRequest(
                                    RaftRpcRequestProto.newBuilder().setRequestorId(id(LEADER).toByteString())
                                            .setReplyId(server.getId().toByteString())
                                            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
                            .build());
            assertThat(timer.restart(TERM - 1)).isFalse();

            await().during(Timings.RAFT_ELECTION_AT_MOST.plusSeconds(1)).atMost(LIMIT)
                    .until(() -> timer.restart(TERM));

            await().atMost(LIMIT).until(() -> division.getInfo().getLeaderId() == null);
            assertThat(timer.restart(TERM)).isFalse();
        }
    }

    private VoterMarker marker(NodeName node) {
        return new VoterMarker(group.getUuid(), node, 1, VoterMarker.Log.NEVER_STARTED);
    }

    private RaftPeerId id(NodeName node) {
        return RaftPeerId.valueOf(marker(node).peerId());
    }

    private RaftServer follower(Path data) throws IOException {
        var settings = new LogSettings(FOLLOWER,
                new TreeMap<>(Map.of(LEADER, FreePorts.next(), FOLLOWER, FreePorts.next())), data,
                Timings.DEFAULT);
        var endpoint = new PeerTransport.Endpoint(settings.listen(), Optional.empty(),
                _ -> _ -> Optional.empty());
        return RaftServer.newBuilder().setServerId(id(FOLLOWER))
                .setGroup(RaftPeers.atSetUp(settings, marker(FOLLOWER)))
                .setProperties(RaftOptions.of(settings, LIMIT)).setParameters(endpoint.asParameters())
                .setStateMachine(new BaseStateMachine()).setOption(RaftStorage.StartupOption.FORMAT).build();
    }
}
