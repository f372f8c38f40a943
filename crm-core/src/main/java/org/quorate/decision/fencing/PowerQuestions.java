package org.quorate.decision.fencing;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.rules.ClusterOptions;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.ClusterState;
import org.quorate.state.Evidence;
import org.quorate.state.NodeStatus;

/**
 * Which devices are asked whether a silent node is off. A machine that is off will not come back within its
 * grace, so it is fenced at once. The answer ends no ownership: only the fencing does
 * (docs/operate/fencing.md).
 */
public final class PowerQuestions {

    /**
     * The agents whose {@code status} is the machine's own power, by the source of fence-agents 4.12. Those
     * for VMware call a suspended machine off, and fence_rhevm one whose state it cannot read. fence_virsh,
     * fence_vbox and fence_pve can say "off" in the pause of a live migration, and fence_aws after 4.17 says
     * it of an instance that is still stopping.
     */
    private static final Set<String> REPORTING = Set.of("fence_aliyun", "fence_azure_arm",
            "fence_gce", "fence_openstack", "fence_xenapi",
            "fence_ipmilan", "fence_ipmilanplus", "fence_idrac", "fence_ilo3", "fence_ilo4", "fence_ilo5",
            "fence_imm", "fence_redfish");

    /** With these parameters "off" can mean something else. */
    private static final List<String> DISTORTING = List.of("missing_as_off", "network_fencing",
            "network-fencing", "pcmk_status_action");

    private PowerQuestions() {}

    /**
     * One question for each level, or single device, that this node may use, that reports real power, and
     * that has called the target on before.
     */
    public static List<FenceOrder> of(ClusterState state, NodeName self, NodeName target, Instant now) {
        return questions(state, self, target, now, PowerQuestions::reportsPower);
    }

    /**
     * The same for every agent that switches power. These are for a node that would otherwise wait for an
     * operator, so the rare "off" of a machine that migrates is the smaller risk.
     */
    public static List<FenceOrder> toEverySwitch(ClusterState state, NodeName self, NodeName target,
            Instant now) {
        var trust = new DeviceTrust(state, new EffectiveAttributes(state.configuration(), now));
        return questions(state, self, target, now,
                device -> trust.finding(new ResourceId(device.id()), target)
                        .equals(Optional.of(Evidence.Finding.ON)));
    }

    private static List<FenceOrder> questions(ClusterState state, NodeName self, NodeName target, Instant now,
            Predicate<FenceDevice> isAsked) {
        var configuration = state.configuration();
        var options = ClusterOptions.of(configuration).fencing();
        if (!options.enabled()) {
            return List.of();
        }
        var attributes = new EffectiveAttributes(configuration, now);
        var devices = new FenceDevices(configuration, attributes, now);
        var trust = new DeviceTrust(state, attributes);
        var facts = FenceOrders.facts(state, self);
        return devices.usable(target, facts).stream()
                .filter(method -> trust.unproved(method, target).isEmpty()
                        && trust.refutation(method, target).isEmpty())
                .map(method -> devices.of(method, facts))
                .filter(level -> level.stream().allMatch(isAsked))
                .map(level -> new FenceOrder(level, FenceAction.STATUS, target.value(), options.timeout(),
                        Duration.ZERO))
                .toList();
    }

    /** The member that asks about a lost node: the first by name that can. */
    public static Optional<NodeName> asker(ClusterState state, NodeName target, Instant now) {
        return state.nodes().entrySet().stream()
                .filter(node -> node.getValue().presence() == NodeStatus.Presence.MEMBER
                        && node.getValue().traits().kind() == NodeStatus.Kind.NODE)
                .map(Map.Entry::getKey).filter(node -> !of(state, node, target, now).isEmpty()).findFirst();
    }

    private static boolean reportsPower(FenceDevice device) {
        return REPORTING.contains(device.agent()) && !FenceDevices.isFabric(device)
                && DISTORTING.stream().allMatch(name -> device.parameter(name).isEmpty());
    }
}
