package org.quorate.membership.ratis;

import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.RaftServer;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Lets a follower acknowledge only what is on its disk. Ratis acknowledges a repeated entry at once, even if
 * the first copy is still being written. The leader would count that toward a commit.
 */
final class DurableReplies implements ServerInterceptor {

    private volatile LongSupplier flushed = () -> RaftLog.INVALID_LOG_INDEX;

    /** Call this before the server starts. */
    void follow(RaftServer.Division division) {
        flushed = () -> division.getRaftLog().getFlushIndex();
    }

    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(ServerCall<A, B> call, Metadata headers,
            ServerCallHandler<A, B> next) {
        return next.startCall(new SimpleForwardingServerCall<A, B>(call) {

            @Override
            @SuppressWarnings("unchecked") // The reply keeps its class.
            public void sendMessage(B message) {
                super.sendMessage(
                        message instanceof AppendEntriesReplyProto reply ? (B) durable(reply) : message);
            }
        }, headers);
    }

    private AppendEntriesReplyProto durable(AppendEntriesReplyProto reply) {
        long last = flushed.getAsLong();
        return reply.getMatchIndex() > last ? reply.toBuilder().setMatchIndex(last).build() : reply;
    }
}
