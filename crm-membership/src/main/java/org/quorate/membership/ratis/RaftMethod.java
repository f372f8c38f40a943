package org.quorate.membership.ratis;

import java.util.Optional;
import org.quorate.membership.grpc.GrpcMethod;

/** The methods of Ratis' Grpc.proto that voters call. The others would let a peer administer a replica. */
enum RaftMethod {

    /** A candidate asks for a vote. */
    VOTE("RaftServerProtocolService/requestVote", GrpcMethod.Requests.ONE),
    /** A leader asks its successor to stand. */
    STAND("RaftServerProtocolService/startLeaderElection", GrpcMethod.Requests.ONE),
    /** A leader sends entries, or a heartbeat. */
    APPEND("RaftServerProtocolService/appendEntries", GrpcMethod.Requests.MANY),
    /** A leader sends one chunk of a snapshot. */
    SNAPSHOT("RaftServerProtocolService/installSnapshot", GrpcMethod.Requests.MANY),
    /** A follower hands an entry to its leader. */
    SUBMIT("RaftClientProtocolService/unordered", GrpcMethod.Requests.MANY);

    private final String path;
    private final GrpcMethod.Requests requests;

    RaftMethod(String name, GrpcMethod.Requests requests) {
        this.path = "/ratis.grpc." + name;
        this.requests = requests;
    }

    GrpcMethod grpc() {
        return new GrpcMethod(path, requests);
    }

    static Optional<RaftMethod> at(String path) {
        for (var method : values()) {
            if (method.path.equals(path)) {
                return Optional.of(method);
            }
        }
        return Optional.empty();
    }
}
