package org.quorate.membership.ratis;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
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
import org.jspecify.annotations.Nullable;
import org.quorate.membership.keys.Credentials;
import org.quorate.membership.keys.NodeKeys;
import org.quorate.membership.setup.CertificateAuthority;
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

    private final NodeKeys keys;
    private final PeerLimits limits;

    RequestFilter(String peerId, VoteGuard voteGuard, Predicate<String> isShutOut, NodeKeys keys,
            PeerLimits limits) {
        this.keys = keys;
        this.limits = limits;
        this.isShutOut = isShutOut;
        own = ByteString.copyFromUtf8(peerId);
        this.voteGuard = voteGuard;
    }

    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(ServerCall<A, B> call, Metadata headers,
            ServerCallHandler<A, B> next) {
        if (PeerLimits.isAdministration(call.getMethodDescriptor().getFullMethodName())) {
            call.close(Status.PERMISSION_DENIED, new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return new SimpleForwardingServerCallListener<A>(next.startCall(call, headers)) {

            private final Caller caller = new Caller(certificates(call));
            private boolean refused;

            @Override
            public void onMessage(A message) {
                if (refused) {
                    return;
                }
                var why = isForAnother(message)
                        ? Optional.of("another voter is at this address: " + own.toStringUtf8())
                        : caller.refusal(message).or(() -> PeerLimits.strayFile(message))
                                .or(() -> shutOut(message))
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

    /** What the connection's other side has shown; nothing without TLS. */
    private static List<X509Certificate> certificates(ServerCall<?, ?> call) {
        var session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        try {
            return session == null
                    ? List.of()
                    : Arrays.stream(session.getPeerCertificates()).map(X509Certificate.class::cast).toList();
        } catch (SSLPeerUnverifiedException e) {
            return List.of();
        }
    }

    /** The other side of one call. A connection can outlast the keys that it was made with. */
    private final class Caller {

        private final List<X509Certificate> shown;
        private @Nullable Credentials passedBy;

        Caller(List<X509Certificate> shown) {
            this.shown = shown;
        }

        Optional<String> refusal(Object message) {
            if (shown.isEmpty()) {
                return Optional.empty();
            }
            try {
                if (!keys.credentials().equals(passedBy)) {
                    passedBy = keys.check(shown);
                }
            } catch (CertificateException e) {
                return Optional.of("the caller's certificate is refused: " + e.getMessage());
            }
            return forged(message, Optional.of(CertificateAuthority.nameOf(shown.getFirst())))
                    .or(() -> keys.credentials().isRestricted(shown.getFirst())
                            ? limits.ofRestrictedArbiter(message)
                            : Optional.empty());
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
