package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource.Primitive;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.NodeFacts;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Work;

/** Builds the request to the fence devices for one fence action. */
public final class FenceOrders {

    private FenceOrders() {}

    /**
     * Empty if a device of the action is no longer configured, or if its success would prove nothing. The DC
     * of an earlier release plans with such devices.
     */
    public static Optional<FenceOrder> of(ClusterState state, Work.Fence fence, Instant now) {
        var configuration = state.configuration();
        var attributes = new EffectiveAttributes(configuration, now);
        var devices = new FenceDevices(configuration, attributes, now);
        var by = facts(state, fence.by());
        var named = devices.against(fence.target()).stream()
                .filter(means -> means.name().equals(fence.device())).findFirst()
                .map(FenceMethod::devices).orElse(java.util.List.of(fence.device()));
        if (!FenceDevices.prove(configuration, named)) {
            return Optional.empty();
        }
        var found = new ArrayList<FenceDevice>();
        for (var id : named) {
            var primitive = configuration.primitive(id).filter(Primitive::isFenceDevice);
            if (primitive.isEmpty()) {
                return Optional.empty();
            }
            found.add(devices.device(primitive.get(), by));
        }
        var method = new FenceMethod(fence.device(), named);
        var trust = new DeviceTrust(state, attributes);
        if (trust.refutation(method, fence.target()).isPresent()) {
            return Optional.empty();
        }
        var delay = FencingDelay.of(state, attributes, fence.target());
        return Optional
                .of(new FenceOrder(found, action(fence.kind()), fence.target().value(), fence.timeout(),
                        delay, trust.unproved(method, fence.target()),
                        Optional.of(Admissions.shooter(state, attributes, method, fence.by()))));
    }

    public static NodeFacts facts(ClusterState state, NodeName node) {
        var permanent = state.configuration().node(node).map(entry -> entry.attributes().values())
                .orElse(new java.util.TreeMap<>());
        var status = state.nodes().get(node);
        return NodeFacts.of(node, permanent,
                status == null ? new java.util.TreeMap<>() : status.attributes());
    }

    private static FenceAction action(Work.FenceKind kind) {
        return switch (kind) {
            case REBOOT -> FenceAction.REBOOT;
            case OFF -> FenceAction.OFF;
        };
    }
}
