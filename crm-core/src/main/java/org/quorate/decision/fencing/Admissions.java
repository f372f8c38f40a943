package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.agent.Admission;
import org.quorate.agent.FenceOrder;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.options.OptionCatalog;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.NodeFacts;
import org.quorate.state.ClusterState;
import org.quorate.state.Fencing;

/** Finds the fence devices that may have to unfence a node before it starts a resource, or uses them. */
public final class Admissions {

    /** The values of the meta-attribute {@code requires} that need no unfencing. */
    private static final Set<String> WITHOUT = Set.of("nothing", "quorum", "fencing");

    private Admissions() {}

    public static Admission of(ClusterState state, EffectiveAttributes attributes, Primitive resource,
            NodeName node) {
        var configuration = state.configuration();
        if (resource.isFenceDevice()) {
            return among(state, attributes, resource.id()::equals, node);
        }
        return !hasDevices(configuration)
                || WITHOUT.contains(attributes.meta(resource).getOrDefault("requires", ""))
                        ? Admission.FREE
                        : among(state, attributes, _ -> true, node);
    }

    /** The node that is to run these devices. fence_scsi acts only for a node that has a key itself. */
    static FenceOrder.Shooter shooter(ClusterState state, EffectiveAttributes attributes, FenceMethod method,
            NodeName node) {
        return new FenceOrder.Shooter(node.value(),
                among(state, attributes, method.devices()::contains, node));
    }

    private static Admission among(ClusterState state, EffectiveAttributes attributes,
            Predicate<ResourceId> isUsed, NodeName node) {
        var configuration = state.configuration();
        if (!OptionCatalog.isOn(configuration, "fencing-enabled")) {
            return Admission.FREE;
        }
        var devices = new FenceDevices(configuration, attributes, Instant.EPOCH);
        var facts = new NodeFacts(node, new TreeMap<>());
        var able = configuration.primitives().stream().filter(Primitive::isFenceDevice)
                .filter(device -> isUsed.test(device.id())
                        && attributes.options(device).targetRole() != Role.STOPPED)
                .map(device -> devices.device(device, facts))
                .filter(device -> device.covers(node.value()) != org.quorate.agent.FenceDevice.Cover.NO)
                .toList();
        var cutOff = Fencing.lastSuccess(state.fencings(), node).map(Fencing::at).orElse(Instant.EPOCH);
        return new Admission(able, cutOff);
    }

    private static boolean hasDevices(Configuration configuration) {
        return configuration.primitives().stream().anyMatch(Primitive::isFenceDevice);
    }
}
