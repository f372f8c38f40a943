package org.quorate.membership.ratis;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ProtoUtils;
import org.quorate.membership.FreePorts;
import org.quorate.membership.HostPort;
import org.quorate.membership.KnownLinks;
import org.quorate.membership.NodeName;
import org.quorate.membership.RemoteCommandHandler;
import org.quorate.membership.Timings;

/** A replica of Ratis with our settings. The test plays its leader. */
final class LoneFollower {

    final HostPort address = FreePorts.next();
    private final RaftPeer follower = peer("follower", address);
    private final RaftPeer leader = peer("leader", FreePorts.next());
    private final RaftGroup group = RaftGroup.valueOf(RaftGroupId.randomId(), follower, leader);

    /** Ratis waits for this before it counts an entry as written. */
    static final class SlowDisk extends BaseStateMachine {

        @Override
        public CompletableFuture<Void> flush(long index) {
            return CompletableFuture.runAsync(() -> {},
                    CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS));
        }
    }

    RaftServer open(Path data, StateMachine machine) throws IOException {
        return open(data, machine, _ -> {});
    }

    RaftServer open(Path data, StateMachine machine, Consumer<RaftProperties> change) throws IOException {
        var self = new NodeName("follower");
        var settings = new LogSettings(self, new TreeMap<>(Map.of(self, address)), data, Timings.DEFAULT);
        var parameters = new PeerTransport.Endpoint(settings.listen(), KnownLinks.NONE,
                RemoteCommandHandler.NOBODY,
                Optional.empty(),
                _ -> _ -> Optional.empty()).asParameters();
        var properties = RaftOptions.of(settings, Duration.ofSeconds(1));
        change.accept(properties);
        return RaftServer.newBuilder().setServerId(follower.getId()).setGroup(group)
                .setProperties(properties).setParameters(parameters)
                .setStateMachine(machine).setOption(RaftStorage.StartupOption.FORMAT).build();
    }

    RaftLog logOf(RaftServer server) throws IOException {
        return replicaOf(server).getRaftLog();
    }

    RaftServer.Division replicaOf(RaftServer server) throws IOException {
        return server.getDivision(group.getGroupId());
    }

    private static RaftPeer peer(String id, HostPort address) {
        return RaftPeer.newBuilder().setId(id).setAddress(address.host() + ":" + address.port()).build();
    }

    RaftRpcRequestProto fromLeader() {
        return RaftRpcRequestProto.newBuilder().setRequestorId(leader.getId().toByteString())
                .setReplyId(follower.getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group.getGroupId())).build();
    }

    /** The entry that lists the two peers. */
    LogEntryProto peers(long term, long index) {
        return LogEntryProto.newBuilder().setTerm(term).setIndex(index)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(follower.getRaftPeerProto()).addPeers(leader.getRaftPeerProto()))
                .build();
    }

    /** Entries that follow one of the same term. None is committed. */
    AppendEntriesRequestProto append(long term, long first, long last) {
        var request = AppendEntriesRequestProto.newBuilder().setLeaderTerm(term).setLeaderCommit(-1)
                .setServerRequest(fromLeader());
        if (first > 0) {
            request.setPreviousLog(TermIndexProto.newBuilder().setTerm(term).setIndex(first - 1));
        }
        LongStream.rangeClosed(first, last).forEach(index -> request.addEntries(LogEntryProto.newBuilder()
                .setTerm(term).setIndex(index).setMetadataEntry(MetadataProto.getDefaultInstance())));
        return request.build();
    }
}
