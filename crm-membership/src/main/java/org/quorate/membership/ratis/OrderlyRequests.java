package org.quorate.membership.ratis;

import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Gives Ratis a leader's requests only when it can take them. Two transfers of a snapshot would write
 * raft-meta.conf at once, through the same temporary file. A server that is closing would log each request as
 * an error.
 */
final class OrderlyRequests implements ServerInterceptor {

    private final BooleanSupplier isClosing;
    private final Object snapshotChunk = new Object();

    OrderlyRequests(BooleanSupplier isClosing) {
        this.isClosing = isClosing;
    }

    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(ServerCall<A, B> call, Metadata headers,
            ServerCallHandler<A, B> next) {
        return new SimpleForwardingServerCallListener<A>(next.startCall(call, headers)) {

            private boolean isRefused;

            @Override
            public void onMessage(A message) {
                if (message instanceof InstallSnapshotRequestProto) {
                    synchronized (snapshotChunk) {
                        passUnlessClosing(message);
                    }
                } else if (message instanceof AppendEntriesRequestProto) {
                    passUnlessClosing(message);
                } else {
                    super.onMessage(message);
                }
            }

            private void passUnlessClosing(A message) {
                if (!isClosing.getAsBoolean()) {
                    super.onMessage(message);
                } else if (!isRefused) {
                    isRefused = true;
                    call.close(Status.UNAVAILABLE.withDescription("this voter is closing"), new Metadata());
                }
            }

            @Override
            public void onHalfClose() {
                if (!isRefused) {
                    super.onHalfClose();
                }
            }
        };
    }
}
