package org.quorate.membership.ratis;

import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.quorate.membership.setup.VoterMarker;

/**
 * Refuses requests that are addressed to another voter. Ratis checks only the group. A daemon that still runs
 * under its old number would receive entries and count as the new voter expected at its address. Those
 * entries would be lost when the real new voter starts with an empty log.
 */
final class RequestFilter implements ServerInterceptor {

    private final ByteString own;
    private final VoteGuard voteGuard;
    /** Says of a peer id whether all its requests are refused. */
    private final Predicate<String> isShutOut;

    RequestFilter(String peerId, VoteGuard voteGuard, Predicate<String> isShutOut) {
        this.isShutOut = isShutOut;
        own = ByteString.copyFromUtf8(peerId);
        this.voteGuard = voteGuard;
    }

    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(ServerCall<A, B> call, Metadata headers,
            ServerCallHandler<A, B> next) {
        return new SimpleForwardingServerCallListener<A>(next.startCall(call, headers)) {

            private final Optional<String> sender = sender(call);
            private boolean refused;

            @Override
            public void onMessage(A message) {
                if (refused) {
                    return;
                }
                var why = isForAnother(message)
                        ? Optional.of("another voter is at this address: " + own.toStringUtf8())
                        : forged(message, sender).or(() -> shutOut(message))
                                .or(() -> voteGuard.refusal(message));
                if (why.isPresent()) {
                    refused = true;
                    call.close(Status.FAILED_PRECONDITION.withDescription(why.get()), new Metadata());
                } else {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }

    /** Ratis would order a peer that is out to shut down, or follow it if it leads in a later term. */
    private Optional<String> shutOut(Object message) {
        return request(message).map(request -> request.getRequestorId().toStringUtf8()).filter(isShutOut)
                .map(peer -> "this voter has gone on without " + peer);
    }

    private boolean isForAnother(Object message) {
        return request(message).filter(request -> !request.getReplyId().equals(own)).isPresent();
    }

    /** The header of a request between voters; empty for client requests. */
    private static Optional<RaftRpcRequestProto> request(Object message) {
        return switch (message) {
            case AppendEntriesRequestProto request -> Optional.of(request.getServerRequest());
            case InstallSnapshotRequestProto request -> Optional.of(request.getServerRequest());
            case RequestVoteRequestProto request -> Optional.of(request.getServerRequest());
            default -> Optional.empty();
        };
    }

    /** The node named in the connection's certificate; empty without TLS. */
    private static Optional<String> sender(ServerCall<?, ?> call) {
        var session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        try {
            return session != null && session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    ? Optional.of(PeerTls.nameOf(certificate))
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /** Refuses a request whose sender is not the node named in the certificate. */
    static Optional<String> forged(Object message, Optional<String> sender) {
        return sender.flatMap(node -> request(message)
                .map(request -> VoterMarker.nodeOf(request.getRequestorId().toStringUtf8()).value())
                .filter(claimed -> !claimed.equals(node))
                .map(claimed -> "node " + node + " claims to be " + claimed));
    }
}
