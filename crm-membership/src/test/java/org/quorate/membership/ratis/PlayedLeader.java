package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.quorate.membership.FreePorts;
import org.quorate.membership.HostPort;
import org.quorate.membership.setup.VoterMarker;

/** Sends a replica the requests of a leader that does not exist. */
public final class PlayedLeader {

    private PlayedLeader() {}

    /** Sends an empty replica its first entry: a list of replicas that does not name it. */
    public static void beginToAdd(VoterMarker voter, HostPort address, VoterMarker leader) {
        var sender = RaftPeer.newBuilder().setId(leader.peerId()).setAddress(FreePorts.next().toString())
                .build();
        var request = AppendEntriesRequestProto.newBuilder().setLeaderCommit(-1)
                .setServerRequest(
                        RaftRpcRequestProto.newBuilder().setRequestorId(sender.getId().toByteString())
                                .setReplyId(ByteString.copyFromUtf8(voter.peerId()))
                                .setRaftGroupId(ProtoUtils
                                        .toRaftGroupIdProtoBuilder(RaftGroupId.valueOf(voter.cluster()))))
                .addEntries(LogEntryProto.newBuilder().setConfigurationEntry(
                        RaftConfigurationProto.newBuilder().addPeers(sender.getRaftPeerProto())));
        var channel = NettyChannelBuilder.forAddress(address.host(), address.port()).usePlaintext().build();
        try {
            assertThat(send(channel, request.build()).orTimeout(30, TimeUnit.SECONDS).join().getResult())
                    .isEqualTo(AppendResult.SUCCESS);
        } finally {
            channel.shutdownNow();
        }
    }

    static CompletableFuture<AppendEntriesReplyProto> send(Channel channel,
            AppendEntriesRequestProto request) {
        var reply = new CompletableFuture<AppendEntriesReplyProto>();
        var stream = RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(new StreamObserver<>() {

            @Override
            public void onNext(AppendEntriesReplyProto value) {
                reply.complete(value);
            }

            @Override
            public void onError(Throwable failure) {
                reply.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        });
        stream.onNext(request);
        return reply;
    }
}
