package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.FencingLevel;
import org.quorate.model.FencingProof;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.WitnessAgents;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Witnesses;

/** Tells the operator of the fence devices that are configured but give no {@link FencingProof}. */
public final class UnprovenDevices {

    private static final String REMEDY = "configure a fence device that cuts the power, or with three voters"
            + " set 'watchdog = auto' in quorated.conf on every node";

    private UnprovenDevices() {}

    /** For a commit: the devices that will never be run against a node. */
    public static List<Problem> warnings(ClusterState state, Configuration configuration) {
        return unused(state, configuration).stream().map(device -> new Problem("primitive " + device.id(),
                "does not count as a fence device, because " + FencingProof.doubt(device).orElseThrow() + "; "
                        + remedy(state, device)))
                .toList();
    }

    /** For the status: one line on the nodes that have such a device and no other guard, if there are any. */
    public static List<String> unguarded(ClusterState state, Instant now) {
        var configuration = state.configuration();
        var unused = unused(state, configuration);
        if (unused.isEmpty()) {
            return List.of();
        }
        var devices = new FenceDevices(configuration, new EffectiveAttributes(configuration, now), now,
                node -> Witnesses.obstacle(state, node).isEmpty());
        var nodes = state.resourceNodes().stream()
                .filter(node -> devices.lacksOnlyProof(node) && !hasWatchdog(state, node))
                .map(NodeName::value).toList();
        var why = unused.stream().map(device -> "fence device " + device.id() + " does not count, because "
                + FencingProof.doubt(device).orElseThrow()).collect(Collectors.joining("; "));
        return nodes.isEmpty()
                ? List.of()
                : List.of(
                        String.join(", ", nodes) + (nodes.size() == 1 ? " is" : " are") + " unguarded: " + why
                                + ". What needs fencing stays down when such a node is lost; "
                                + remedy(state, unused.getFirst()));
    }

    private static String remedy(ClusterState state, Primitive device) {
        return witnessObstacle(state).filter(_ -> WitnessAgents.include(device.agent())).orElse(REMEDY);
    }

    private static Optional<String> witnessObstacle(ClusterState state) {
        return state.resourceNodes().stream().flatMap(node -> Witnesses.obstacle(state, node).stream())
                .findFirst();
    }

    /** A watchdog is no guard in a pair. */
    private static boolean hasWatchdog(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        return status != null && !Pairs.isPair(state)
                && Owners.isolationOf(state, status) == NodeStatus.Isolation.WATCHDOG;
    }

    private static List<Primitive> unused(ClusterState state, Configuration configuration) {
        return configuration.primitives().stream()
                .filter(device -> device.isFenceDevice() && !FencingProof.isGivenBy(device))
                .filter(device -> !WitnessAgents.include(device.agent())
                        || witnessObstacle(state).isPresent())
                .filter(device -> configuration.fencing().stream().noneMatch(
                        level -> level.devices().contains(device.id().value())
                                && proves(configuration, level)))
                .toList();
    }

    /** Entries with the same target and index form one level. */
    private static boolean proves(Configuration configuration, FencingLevel level) {
        return FenceDevices.prove(configuration, configuration.fencing().stream()
                .filter(other -> other.target().equals(level.target()) && other.index() == level.index())
                .flatMap(other -> other.devices().stream()).filter(ResourceId::isValid).map(ResourceId::new)
                .toList());
    }
}
