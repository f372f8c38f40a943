package org.quorate.membership.ratis;

import org.quorate.membership.RemoteCommandHandler;
import org.quorate.membership.grpc.GrpcMethod;
import org.quorate.membership.grpc.GrpcServer;

/** The call by which a voter sends a command to another. A gate is asked about it with this value. */
enum RemoteCommandMethod {

    CALL;

    static final GrpcMethod GRPC = new GrpcMethod("/quorate.Node/errand", GrpcMethod.Requests.ONE);

    static GrpcServer.Responder before(GrpcServer.Responder others, PeerTransport.Gate gate,
            RemoteCommandHandler handler) {
        return (path, request) -> {
            if (!path.equals(GRPC.path())) {
                return others.reply(path, request);
            }
            PeerRequests.admitted(CALL, gate);
            return handler.take(request).toCompletableFuture();
        };
    }
}
