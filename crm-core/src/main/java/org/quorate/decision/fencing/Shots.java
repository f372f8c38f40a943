package org.quorate.decision.fencing;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.rules.ClusterOptions;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.FabricFencing;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Maintenance;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.work.Work;

/** How one node of a pair fences the other without the log (docs/design/pair.md). */
public final class Shots {

    /** The default of {@code priority-fencing-delay} in a pair. */
    private static final Duration SECOND_WAITS = Duration.ofSeconds(15);
    private static final String DELAY = "priority-fencing-delay";

    private Shots() {}

    /**
     * One attempt to turn the peer off. Only {@code off} is confirmed by every device: a reboot may answer
     * before the power is cut.
     *
     * @param name the device, or the topology level
     * @param on what turns the peer on again, unless it is to stay off
     */
    public record Shot(ResourceId name, FenceOrder off, Optional<FenceOrder> on) {}

    /** Why no device of this configuration can turn the node off; empty if one can. */
    public static Optional<String> obstacle(Configuration configuration, NodeName target, Instant now) {
        var attributes = new EffectiveAttributes(configuration, now);
        if (Pairs.isForbidden(configuration)) {
            return Optional.of(Pairs.OPTION + " is false");
        }
        if (!OptionCatalog.isOn(configuration, "fencing-enabled")) {
            return Optional.of("fencing-enabled is false");
        }
        if (FabricFencing.isUsed(configuration, attributes)) {
            return Optional.of("a fence device that leaves its target running does not count");
        }
        var devices = new FenceDevices(configuration, attributes, now);
        if (devices.lacksOnlyProof(target)) {
            return Optional.of("no fence device can prove that " + target + " is off");
        }
        return devices.against(target).isEmpty()
                ? Optional.of("no fence device covers " + target)
                : Optional.empty();
    }

    /** The ways in which this node can turn its peer off, in the order in which they are tried. */
    public static List<Shot> at(ClusterState state, NodeName self, NodeName peer, Instant now) {
        var configuration = state.configuration();
        if (obstacle(configuration, peer, now).isPresent()) {
            return List.of();
        }
        var devices = new FenceDevices(configuration, new EffectiveAttributes(configuration, now), now);
        var facts = FenceOrders.facts(state, self);
        var timeout = ClusterOptions.of(configuration).fencing().timeout();
        boolean staysOff = OptionCatalog.property(configuration, "fencing-action").equals("off");
        return devices.against(peer).stream()
                .filter(method -> method.devices().stream().noneMatch(id -> devices.isBanned(id, facts)))
                .map(method -> {
                    var all = method.devices().stream().flatMap(id -> configuration.primitive(id).stream())
                            .map(primitive -> devices.device(primitive, facts)).toList();
                    var on = new FenceOrder(all, FenceAction.ON, peer.value(), timeout, Duration.ZERO);
                    return new Shot(method.name(),
                            new FenceOrder(all, FenceAction.OFF, peer.value(), timeout, Duration.ZERO),
                            Optional.of(on)
                                    .filter(_ -> !staysOff && all.stream().noneMatch(Shots::leavesOff)));
                }).toList();
    }

    private static boolean leavesOff(FenceDevice device) {
        return device.parameter("pcmk_reboot_action").filter("off"::equals).isPresent();
    }

    /** How long the peer must have been silent before this node shoots. */
    public static Duration silenceNeeded(ClusterState state, NodeName self, NodeName peer, Instant now) {
        var needed = Owners.timings(state.configuration()).failureDetection()
                .plus(Graces.longest(state, peer));
        var status = state.nodes().get(peer);
        if (status != null && status.presence() == NodeStatus.Presence.RESTARTING) {
            needed = needed.plus(Command.NodeRestarting.WINDOW);
        }
        return first(state, self, peer, now).equals(self)
                ? needed
                : needed.plus(delay(state.configuration()));
    }

    private static Duration delay(Configuration configuration) {
        return configuration.property(DELAY).flatMap(Durations::parse).orElse(SECOND_WAITS);
    }

    /**
     * The node that shoots first, so that a cut cable costs the other one: not one that is being fenced or is
     * leaving, then the one with most priority, then with most at-most-one resources, then by name.
     */
    private static NodeName first(ClusterState state, NodeName self, NodeName peer, Instant now) {
        var priorities = new TreeMap<>(Map.of(self, 0, peer, 0));
        FencingDelay.add(state, new EffectiveAttributes(state.configuration(), now), priorities);
        return Stream.of(self, peer)
                .min(Comparator.<NodeName, Boolean>comparing(node -> isGoing(state, node))
                        .thenComparingInt(node -> -priorities.getOrDefault(node, 0))
                        .thenComparingLong(node -> -owned(state, node))
                        .thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
    }

    private static boolean isGoing(ClusterState state, NodeName node) {
        return !Pairs.isIn(state, node) || state.progress().transition().actions().stream()
                .anyMatch(action -> action.work() instanceof Work.Fence fence && fence.target().equals(node)
                        && !state.progress().hasEnded(action));
    }

    private static long owned(ClusterState state, NodeName node) {
        return state.resources().entrySet().stream()
                .filter(each -> each.getValue().owners().stream()
                        .anyMatch(owner -> owner.node().equals(node)))
                .filter(each -> Claims.isExclusive(state, each.getKey())).count();
    }

    /** Whether the operator has told the cluster to leave the node, or something on it, alone. */
    public static boolean isShielded(ClusterState state, NodeName node, Instant now) {
        var attributes = new EffectiveAttributes(state.configuration(), now);
        return Maintenance.covers(state, node) || state.resources().entrySet().stream()
                .anyMatch(each -> each.getValue().owners().stream()
                        .anyMatch(owner -> owner.node().equals(node)
                                && Maintenance.shielding(state, attributes, each.getKey(), owner)
                                        .isPresent()));
    }
}
