package org.quorate.state.ownership;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Suggestion;
import org.quorate.state.Activity;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Progress.Ending;
import org.quorate.state.Refusals;
import org.quorate.state.Request;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.ResourceStatus;
import org.quorate.state.RuleChange;

/**
 * Applies operators' requests to move, restart or clean up resources. Moving a group member moves its group.
 */
public final class Requests {

    private Requests() {}

    public static Applied move(ClusterState state, Command.MoveResource move) {
        if (state.configuration().resource(move.resource()).isEmpty()) {
            return Applied.refused(state, "resource " + move.resource(), unknown(state, move.resource()));
        }
        var node = state.nodes().get(move.to());
        if (node == null) {
            return Applied.refused(state, "node " + move.to(), Presences.unknown(state, move.to()));
        }
        if (node.presence() != NodeStatus.Presence.MEMBER
                || node.traits().kind() == NodeStatus.Kind.ARBITER) {
            return Applied.refused(state, "node " + move.to(),
                    node.traits().kind() == NodeStatus.Kind.ARBITER
                            ? "is the arbiter and runs no resource"
                            : "is not online: " + node.presence().name().toLowerCase(java.util.Locale.ROOT));
        }
        var top = top(state, move.resource());
        var asked = new Request.Move(move.to(), state.position().index(), move.until());
        return Applied.relevant(ended(with(state, top, asked), top, move.to(), Ending.SUCCEEDED));
    }

    public static Applied restart(ClusterState state, Command.RestartResource restart) {
        if (state.configuration().resource(restart.resource()).isEmpty()) {
            return Applied.refused(state, "resource " + restart.resource(),
                    unknown(state, restart.resource()));
        }
        return Applied.relevant(
                with(state, restart.resource(), new Request.Restart(state.progress().transition().id())));
    }

    public static Applied clear(ClusterState state, Command.ClearRequests clear) {
        var top = top(state, clear.resource());
        if (state.configuration().resource(clear.resource()).isEmpty()) {
            return Applied.refused(state, "resource " + clear.resource(), unknown(state, clear.resource()));
        }
        var after = state;
        for (var id : List.of(top, clear.resource())) {
            after = after.with(id, after.resource(id).withRequests(List.of()));
        }
        return Applied.relevant(after);
    }

    public static Applied forget(ClusterState state, Command.Forget forget) {
        for (var node : forget.nodes()) {
            if (!state.nodes().containsKey(node)) {
                return Applied.refused(state, "node " + node, Presences.unknown(state, node));
            }
        }
        var after = state;
        for (var named : forget.resources()) {
            if (state.configuration().resource(named).isEmpty() && !state.resources().containsKey(named)) {
                return Applied.refused(state, "resource " + named, unknown(state, named));
            }
            for (var primitive : primitives(state, named)) {
                after = after.with(primitive, forgotten(after.resource(primitive), forget));
            }
            after = Locks.released(after, named, forget.nodes());
        }
        after = Plugs.afterCleanup(after, forget);
        return Applied.relevant(RuleChange.GRACES.isInForce(state) ? withoutFailedFencings(after) : after);
    }

    /** Fencing then begins with a first series of attempts. */
    private static ClusterState withoutFailedFencings(ClusterState state) {
        return state.withFencings(
                state.fencings().stream().filter(fencing -> fencing.ending() != Ending.FAILED).toList());
    }

    private static ResourceStatus forgotten(ResourceStatus status, Command.Forget forget) {
        var after = status;
        for (var entry : status.nodes().entrySet()) {
            if (forget.nodes().isEmpty() || forget.nodes().contains(entry.getKey())) {
                after = after.with(entry.getKey(), forgotten(entry.getValue(), forget.what()));
            }
        }
        return after;
    }

    private static ResourceOnNode forgotten(ResourceOnNode known, Command.What what) {
        var clean = known.withFailures(new TreeMap<>());
        var failed = known.activity() instanceof Activity.Failing
                || known.activity() instanceof Activity.StopFailed || Refusals.ofProbe(known).isPresent();
        return what == Command.What.REFRESH || failed
                ? clean.withActivity(new Activity.Unknown()).withOperations(new TreeMap<>())
                : clean;
    }

    /** Ends the requests that a result on that node fulfils or defeats. */
    public static ClusterState ended(ClusterState state, ResourceId resource, NodeName node, Ending how) {
        var after = state;
        for (var id : new LinkedHashSet<>(
                List.of(resource, resource.resource(), top(state, resource)))) {
            var status = after.resource(id);
            if (status.requests().isEmpty()) {
                continue;
            }
            var now = after;
            var open = status.requests().stream()
                    .flatMap(request -> hasEnded(now, id, request, node, how)
                            ? next(now, request, how)
                            : Stream.of(request))
                    .toList();
            if (!open.equals(status.requests())) {
                after = after.with(id, status.withRequests(open));
            }
        }
        return after;
    }

    /** A successful move becomes a stay. Below feature level 2 it just ends. */
    private static Stream<Request> next(ClusterState state, Request request, Ending how) {
        return request instanceof Request.Move(var to, var asked, _) && how == Ending.SUCCEEDED
                && RuleChange.CLONES.isInForce(state)
                        ? Stream.of(new Request.Stay(to, asked))
                        : Stream.empty();
    }

    /** Drops the moves and stays for a node that is gone. */
    static ResourceStatus withoutMovesTo(ResourceStatus status, NodeName node) {
        return status.withRequests(status.requests().stream()
                .filter(request -> switch (request) {
                    case Request.Move(var to, _, _) -> !to.equals(node);
                    case Request.Stay(var on, _) -> !on.equals(node);
                    case Request.Lock _,Request.Restart _ -> true;
                }).toList());
    }

    private static boolean hasEnded(ClusterState state, ResourceId id, Request request, NodeName node,
            Ending how) {
        return switch (request) {
            case Request.Move move -> node.equals(move.to())
                    && (how == Ending.FAILED || Serving.isOn(state, id, node));
            case Request.Stay(var on, _) -> !node.equals(on) && how == Ending.SUCCEEDED
                    && Serving.isOn(state, id, node);
            case Request.Lock _ -> !isLeaving(state, node) && primitives(state, id).stream()
                    .anyMatch(member -> Serving.isOn(state, member, node));
            case Request.Restart restart -> how == Ending.FAILED || primitives(state, id).stream()
                    .allMatch(member -> wasStartedAfter(state, member, restart.asked()));
        };
    }

    private static boolean isLeaving(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        return status != null && status.presence() == NodeStatus.Presence.LEAVING;
    }

    /** A clone counts as restarted when all its active instances are. */
    private static boolean wasStartedAfter(ClusterState state, ResourceId id, long transition) {
        var nodes = state.resource(id).nodes().values();
        var isAny = nodes.stream().anyMatch(known -> wasStartedAfter(known, transition));
        return isAny && (state.configuration().cloneOf(id).isEmpty()
                || nodes.stream().filter(known -> known.activity() instanceof Activity.Active)
                        .allMatch(known -> wasStartedAfter(known, transition)));
    }

    private static boolean wasStartedAfter(ResourceOnNode known, long transition) {
        var start = known.operations().get("start_0");
        return start != null && start.action().transition() > transition;
    }

    static ClusterState with(ClusterState state, ResourceId id, Request request) {
        var status = state.resource(id);
        var requests = new ArrayList<Request>();
        status.requests().stream().filter(old -> old instanceof Request.Restart != isRestart(request))
                .forEach(requests::add);
        requests.add(request);
        return state.with(id, status.withRequests(requests));
    }

    private static boolean isRestart(Request request) {
        return request instanceof Request.Restart;
    }

    private static ResourceId top(ClusterState state, ResourceId id) {
        return state.configuration().topOf(id);
    }

    private static List<ResourceId> primitives(ClusterState state, ResourceId id) {
        return state.configuration().primitivesOf(id);
    }

    private static String unknown(ClusterState state, ResourceId id) {
        var near = Suggestion.nearest(id.value(),
                state.configuration().resources().stream().map(resource -> resource.id().value()).toList());
        return "is not in the configuration" + near.map(name -> "; did you mean " + name + "?").orElse("");
    }
}
