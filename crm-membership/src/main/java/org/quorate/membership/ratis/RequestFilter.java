package org.quorate.membership.ratis;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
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
final class RequestFilter {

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

    /** @param shown the certificates of a connection's other side; none without TLS */
    PeerTransport.Gate gate(List<X509Certificate> shown, BooleanSupplier isClosing) {
        var caller = new Caller(shown);
        return message -> isForAnother(message)
                ? Optional.of("another voter is at this address: " + own.toStringUtf8())
                : caller.refusal(message).or(() -> PeerLimits.strayFile(message)).or(() -> shutOut(message))
                        .or(() -> voteGuard.refusal(message)).or(() -> tooLate(message, isClosing));
    }

    /** A server that is closing would log each of the leader's requests as an error. */
    static Optional<String> tooLate(Object message, BooleanSupplier isClosing) {
        return (message instanceof AppendEntriesRequestProto
                || message instanceof InstallSnapshotRequestProto)
                && isClosing.getAsBoolean() ? Optional.of("this voter is closing") : Optional.empty();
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

    /** The other side of a connection, which can outlast the keys that it was made with. */
    private final class Caller {

        private final List<X509Certificate> shown;
        private @Nullable Credentials passedBy;
        /** These are read when the certificate is checked, because that costs more than a request. */
        private String name = "";
        private boolean isRestricted;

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
                    name = CertificateAuthority.nameOf(shown.getFirst());
                    isRestricted = keys.credentials().isRestricted(shown.getFirst());
                }
            } catch (CertificateException e) {
                return Optional.of("the caller's certificate is refused: " + e.getMessage());
            }
            return forged(message, Optional.of(name))
                    .or(() -> isRestricted ? limits.ofRestrictedArbiter(message) : Optional.empty());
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
