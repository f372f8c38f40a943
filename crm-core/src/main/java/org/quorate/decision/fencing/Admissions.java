package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.agent.Admission;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.Role;
import org.quorate.model.options.OptionCatalog;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.NodeFacts;
import org.quorate.state.ClusterState;
import org.quorate.state.Fencing;

/** Finds the fence devices that may have to unfence a node before a resource starts on it. */
public final class Admissions {

    /** The values of the meta-attribute {@code requires} that need no unfencing. */
    private static final Set<String> WITHOUT = Set.of("nothing", "quorum", "fencing");

    private Admissions() {}

    public static Admission of(ClusterState state, EffectiveAttributes attributes, Primitive resource,
            NodeName node) {
        var configuration = state.configuration();
        if (!hasDevices(configuration) || resource.isFenceDevice()
                || WITHOUT.contains(attributes.meta(resource).getOrDefault("requires", ""))
                || !OptionCatalog.isOn(configuration, "fencing-enabled")) {
            return Admission.FREE;
        }
        var devices = new FenceDevices(configuration, attributes, Instant.EPOCH);
        var facts = new NodeFacts(node, new TreeMap<>());
        var able = configuration.primitives().stream().filter(Primitive::isFenceDevice)
                .filter(device -> attributes.options(device).targetRole() != Role.STOPPED)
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
