package org.quorate.membership.ratis;

import java.util.Optional;
import org.quorate.membership.grpc.GrpcMethod;

/** The methods of Ratis' Grpc.proto that voters call. The others would let a peer administer a replica. */
enum RaftMethod {

    VOTE("RaftServerProtocolService/requestVote", GrpcMethod.Requests.ONE), STAND(
            "RaftServerProtocolService/startLeaderElection", GrpcMethod.Requests.ONE), APPEND(
                    "RaftServerProtocolService/appendEntries", GrpcMethod.Requests.MANY), SNAPSHOT(
                            "RaftServerProtocolService/installSnapshot", GrpcMethod.Requests.MANY), SUBMIT(
                                    "RaftClientProtocolService/unordered", GrpcMethod.Requests.MANY);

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
