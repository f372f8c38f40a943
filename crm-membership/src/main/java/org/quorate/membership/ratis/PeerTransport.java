package org.quorate.membership.ratis;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.quorate.membership.HostPort;
import org.quorate.membership.KnownLinks;
import org.quorate.membership.RemoteCommandHandler;

/** Plugs our transport into Ratis, which creates this class by its name. */
public final class PeerTransport implements RpcType {

    /** Says why a request on one connection is refused. */
    interface Gate {

        Optional<String> refusal(Object request);
    }

    /** @param gates gets each caller's certificates; none without TLS */
    record Endpoint(HostPort listen, KnownLinks links, RemoteCommandHandler remoteCommands,
            Optional<SSLContext> tls,
            Function<List<X509Certificate>, Gate> gates) {

        Parameters asParameters() {
            var parameters = new Parameters();
            parameters.put(Endpoint.class.getName(), this, Endpoint.class);
            return parameters;
        }
    }

    @Override
    public String name() {
        return PeerTransport.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        var endpoint = parameters.getNonNull(Endpoint.class.getName(), Endpoint.class);
        return new ServerFactory() {

            @Override
            public RpcType getRpcType() {
                return PeerTransport.this;
            }

            @Override
            public RaftServerRpc newRaftServerRpc(RaftServer server) {
                return new PeerConnections(server, endpoint);
            }

            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState state,
                    FollowerInfo follower) {
                return new Replicator(server, state, follower);
            }
        };
    }
}
