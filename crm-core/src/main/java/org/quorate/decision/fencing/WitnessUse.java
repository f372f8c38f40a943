package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.agent.FenceDevice;
import org.quorate.membership.NodeName;
import org.quorate.model.Role;
import org.quorate.model.WitnessAgents;
import org.quorate.model.options.OptionCatalog;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Witnesses;

/** What the configuration asks of a node about the witness. */
public final class WitnessUse {

    private WitnessUse() {}

    /**
     * The witness that the node reads: the first that is not stopped. Nobody reads one to which no node could
     * submit.
     */
    public static Optional<FenceDevice> device(ClusterState state, NodeName node, Instant now) {
        var configuration = state.configuration();
        var witnesses = WitnessAgents.in(configuration);
        if (witnesses.isEmpty() || !state.resourceNodes().contains(node) || state.resourceNodes().stream()
                .allMatch(any -> Witnesses.obstacle(state, any).isPresent())) {
            return Optional.empty();
        }
        var attributes = new EffectiveAttributes(configuration, now);
        return witnesses.stream().filter(one -> attributes.options(one).targetRole() != Role.STOPPED)
                .findFirst()
                .map(one -> new FenceDevices(configuration, attributes, now).device(one,
                        FenceOrders.facts(state, node)));
    }

    /** Whether the node should have submitted. */
    public static boolean isAskedOf(ClusterState state, NodeName node, Instant now) {
        var configuration = state.configuration();
        var devices = new FenceDevices(configuration, new EffectiveAttributes(configuration, now), now,
                _ -> true);
        return OptionCatalog.isOn(configuration, "fencing-enabled")
                && devices.against(node).stream().anyMatch(devices::isWitness)
                && !Witnesses.isExcused(state, node, now) && !VirtualWatchdogs.needsDevice(state, node, now);
    }

    /** For each member that runs resources, what keeps the witness from serving it fully. */
    public static SortedMap<NodeName, String> troubles(ClusterState state, Instant now) {
        var troubles = new TreeMap<NodeName, String>();
        state.nodes().forEach((node, status) -> {
            var standing = status.traits().witness();
            if (!status.isMember() || status.traits().kind() != NodeStatus.Kind.NODE) {
                return;
            }
            if (!standing.fault().isEmpty()) {
                troubles.put(node, standing.fault());
            } else if (!standing.hasSubmitted() && device(state, node, now).isPresent()
                    && isAskedOf(state, node, now)) {
                troubles.put(node, Witnesses.obstacle(state, node)
                        .orElse("it cannot be fenced until it has read the witness"));
            }
        });
        return troubles;
    }
}
