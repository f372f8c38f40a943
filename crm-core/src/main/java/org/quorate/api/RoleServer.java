package org.quorate.api;

import java.io.IOException;
import java.util.List;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Reply;
import org.quorate.api.http.Response;
import org.quorate.api.http.TcpPort;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Printable;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Serving;
import org.quorate.state.work.Work;

/**
 * Tells load balancers whether a resource serves on this node, over HTTP and TCP ({@code roles} in
 * quorated.conf(5)). The server reads only the request path, changes nothing and reveals no other
 * information.
 */
public final class RoleServer {

    private static final String PATH = "/role/";
    private static final String REPLICA = "/unpromoted";
    private static final int MOST_CONNECTIONS = 512;

    private final ClusterControl control;

    private RoleServer(ClusterControl control) {
        this.control = control;
    }

    /** Each connection gets one answer. */
    public static TcpPort start(HostPort address, ClusterControl control) throws IOException {
        var server = new RoleServer(control);
        return TcpPort.open("roles", address, MOST_CONNECTIONS,
                visitor -> visitor.serve(visitor.socket(), request -> server.answer(request).last()));
    }

    private Response answer(HttpRequest request) {
        if (!List.of("GET", "HEAD", "OPTIONS").contains(request.method())) {
            return Response.text(Reply.WRONG_METHOD, "only GET, HEAD and OPTIONS are answered");
        }
        return request.path().startsWith(PATH)
                ? asked(request.path().substring(PATH.length()))
                : Response.text(Reply.NOT_FOUND, "ask for " + PATH + "RESOURCE");
    }

    private Response asked(String what) {
        boolean isOfReplica = what.endsWith(REPLICA);
        var name = isOfReplica ? what.substring(0, what.length() - REPLICA.length()) : what;
        var state = control.state();
        var id = ResourceId.isKnown(name) ? new ResourceId(name) : null;
        if (id == null || state.configuration().resource(id).isEmpty()) {
            return Response.text(Reply.NOT_FOUND, "there is no resource '" + Printable.line(name) + "'");
        }
        var view = control.view();
        boolean serves = view.quorum().isQuorate()
                ? !isEnding(state, id, view.node()) && (isOfReplica
                        ? Serving.isReplicaOn(state, id, view.node())
                        : Serving.isOn(state, id, view.node()))
                : !isOfReplica
                        && control.alone().served().containsAll(state.configuration().primitivesOf(id));
        return Response.text(serves ? Reply.OK : Reply.UNAVAILABLE,
                name + (serves ? " serves on " : " does not serve on ") + view.node());
    }

    /** Whether a stop or demotion is pending or running there. */
    private static boolean isEnding(ClusterState state, ResourceId id, NodeName node) {
        var progress = state.progress();
        return state.configuration().primitivesOf(id).stream()
                .flatMap(one -> progress.transition().with(one).stream())
                .filter(action -> !progress.hasEnded(action))
                .anyMatch(action -> action.work() instanceof Work.Run run && run.node().equals(node)
                        && run.bringsDown());
    }
}
