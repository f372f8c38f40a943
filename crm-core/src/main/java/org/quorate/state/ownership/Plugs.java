package org.quorate.state.ownership;

import java.util.ArrayList;
import java.util.stream.Stream;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Evidence;
import org.quorate.state.Fencing;
import org.quorate.state.NodeStatus;
import org.quorate.state.RuleChange;

/**
 * Records the evidence for and against fence devices. {@code decision.fencing.DeviceTrust} draws the
 * conclusions.
 */
public final class Plugs {

    private Plugs() {}

    /** Replaces the finding for that device and node, and drops those whose device or node is gone. */
    public static Applied seen(ClusterState state, Evidence.Plug plug) {
        var plugs = new ArrayList<>(state.evidence().plugs());
        if (!RuleChange.EVIDENCE.isInForce(state) || plugs.contains(plug)) {
            return Applied.duplicate(state);
        }
        plugs.removeIf(old -> (old.device().equals(plug.device()) && old.node().equals(plug.node()))
                || state.configuration().primitive(old.device()).isEmpty()
                || !state.nodes().containsKey(old.node()));
        plugs.add(plug);
        var after = state.with(state.evidence().withPlugs(plugs));
        // The usual first "on" changes no decision, so it must not void the one that the DC is making.
        return plug.finding().refutes()
                || state.evidence().plugs().stream().anyMatch(old -> old.finding().refutes())
                        ? Applied.relevant(after)
                        : Applied.noted(after);
    }

    /** Notes a node that was fenced by a device, and joins in the very boot that this should have ended. */
    static ClusterState afterJoin(ClusterState state, NodeStatus known, Command.NodeJoined joined) {
        var boot = joined.traits().boot();
        if (known.presence() != NodeStatus.Presence.FENCED || !boot.isKnown()
                || !boot.id().equals(known.traits().boot().id()) || sharesKernel(state, joined)) {
            return state;
        }
        var found = Fencing.lastSuccess(state.fencings(), joined.node()).map(Fencing::how)
                .filter(ResourceId::isValid)
                .map(how -> new Evidence.Survival(new ResourceId(how), joined.node()));
        return state.with(state.evidence().withSurvivals(
                Stream.concat(state.evidence().survivals().stream(), found.stream()).distinct().toList()));
    }

    private static boolean sharesKernel(ClusterState state, Command.NodeJoined joined) {
        var boot = joined.traits().boot();
        return boot.isOfHost() || state.nodes().entrySet().stream()
                .anyMatch(other -> !other.getKey().equals(joined.node())
                        && other.getValue().traits().boot().id().equals(boot.id()));
    }

    /** A cleanup of a fence device forgives its survivals, and those of the levels. */
    static ClusterState afterCleanup(ClusterState state, Command.Forget forget) {
        var configuration = state.configuration();
        var devices = forget.resources().stream().flatMap(id -> configuration.primitivesOf(id).stream())
                .filter(id -> configuration.primitive(id).filter(Resource.Primitive::isFenceDevice)
                        .isPresent())
                .toList();
        return devices.isEmpty() || state.evidence().survivals().isEmpty()
                ? state
                : state.with(state.evidence().withSurvivals(state.evidence().survivals().stream()
                        .filter(one -> !devices.contains(one.method())
                                && configuration.primitive(one.method()).isPresent())
                        .toList()));
    }
}
