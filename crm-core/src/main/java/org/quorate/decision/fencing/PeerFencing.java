package org.quorate.decision.fencing;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.model.WitnessAgents;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.rules.ClusterOptions;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Witnesses;
import org.quorate.state.work.Work;

/** How one node of a pair fences the other without the log (docs/design/pair.md). */
public final class PeerFencing {

    /** The default of {@code priority-fencing-delay} in a pair. */
    private static final Duration SECOND_WAITS = Duration.ofSeconds(15);
    /** The same with only a witness, which lets at most one node win. */
    private static final Duration SECOND_WAITS_FOR_WITNESS = Duration.ofSeconds(2);
    private static final String DELAY = "priority-fencing-delay";

    /** The plugins whose {@code off} fails, or may only begin a shutdown and is not confirmed. */
    private static final Set<String> RESETTING = Set.of("external/ipmi", "external/drac5",
            "external/hetzner");

    private PeerFencing() {}

    /**
     * One attempt to turn the peer off. It is an {@code off} wherever the device confirms that, because a
     * reboot may answer before the power is cut.
     *
     * @param name the device, or the topology level
     * @param on what turns the peer on again, unless it is to stay off
     */
    public record Shot(ResourceId name, FenceOrder off, Optional<FenceOrder> on) {}

    /**
     * Why no device of this configuration can turn the node off; empty if one can.
     *
     * @param isWitnessed whether a witness counts against it
     */
    public static Optional<String> obstacle(Configuration configuration, NodeName target, Instant now,
            boolean isWitnessed) {
        var attributes = new EffectiveAttributes(configuration, now);
        if (Pairs.isForbidden(configuration)) {
            return Optional.of(Pairs.OPTION + " is false");
        }
        if (!OptionCatalog.isOn(configuration, "fencing-enabled")) {
            return Optional.of("fencing-enabled is false");
        }
        var devices = new FenceDevices(configuration, attributes, now, _ -> isWitnessed);
        if (devices.lacksOnlyProof(target)) {
            return Optional.of("no fence device can prove that " + target + " is off");
        }
        var ways = devices.against(target);
        if (ways.isEmpty()) {
            return Optional.of("no fence device covers " + target);
        }
        return ways.stream().anyMatch(devices::cutsPower)
                ? Optional.empty()
                : Optional.of("the fence devices of " + target
                        + " cut it off but leave it running, which is not enough in a pair");
    }

    /** The ways in which this node can turn its peer off, in the order in which they are tried. */
    public static List<Shot> at(ClusterState state, NodeName self, NodeName peer, Instant now) {
        var configuration = state.configuration();
        boolean isWitnessed = Witnesses.canFence(state, peer);
        if (obstacle(configuration, peer, now, isWitnessed).isPresent()) {
            return List.of();
        }
        var attributes = new EffectiveAttributes(configuration, now);
        var devices = new FenceDevices(configuration, attributes, now, _ -> isWitnessed);
        var trust = new DeviceTrust(state, attributes);
        var facts = FenceOrders.facts(state, self);
        return devices.usable(peer, facts).stream().filter(devices::cutsPower)
                .filter(method -> trust.refutation(method, peer).isEmpty())
                .map(method -> shot(configuration, method.name(),
                        new FenceOrder(devices.of(method, facts), FenceAction.OFF, peer.value(),
                                ClusterOptions.of(configuration).fencing().timeout(), Duration.ZERO,
                                trust.unproved(method, peer),
                                Optional.of(Admissions.shooter(state, attributes, method, self)))))
                .toList();
    }

    /** A fabric device in the same level gives no access back: the peer asks for that after its reboot. */
    private static Shot shot(Configuration configuration, ResourceId name, FenceOrder plain) {
        var devices = plain.devices();
        var switches = devices.stream().filter(device -> !FenceDevices.isFabric(device)).toList();
        boolean staysOff = OptionCatalog.property(configuration, "fencing-action").equals("off")
                || switches.stream().anyMatch(PeerFencing::leavesOff)
                || WitnessAgents.isWitness(configuration, name);
        boolean resets = !staysOff && devices.size() == 1 && RESETTING.contains(devices.getFirst().agent());
        var off = new FenceOrder(devices, resets ? FenceAction.REBOOT : FenceAction.OFF, plain.target(),
                plain.timeout(), Duration.ZERO, plain.unproved(), plain.shooter());
        return new Shot(name, off, staysOff || resets
                ? Optional.empty()
                : Optional
                        .of(new FenceOrder(switches, FenceAction.ON, plain.target(), plain.timeout(),
                                Duration.ZERO)));
    }

    private static boolean leavesOff(FenceDevice device) {
        return device.parameter("pcmk_reboot_action").filter("off"::equals).isPresent();
    }

    /** How long the peer must have been silent before this node shoots. */
    public static Duration silenceNeeded(ClusterState state, NodeName self, NodeName peer, Instant now) {
        var needed = leastSilence(state, peer).plus(Graces.longest(state, peer));
        return first(state, self, peer, now).equals(self)
                ? needed
                : needed.plus(delay(state.configuration(), at(state, self, peer, now)));
    }

    /** The part of that silence which is needed even if the peer is known to be off. */
    public static Duration leastSilence(ClusterState state, NodeName peer) {
        var detection = Owners.timings(state.configuration()).failureDetection();
        var status = state.nodes().get(peer);
        return status != null && status.presence() == NodeStatus.Presence.RESTARTING
                ? detection.plus(Command.NodeRestarting.WINDOW)
                : detection;
    }

    private static Duration delay(Configuration configuration, List<Shot> ways) {
        if (!ways.isEmpty()
                && ways.stream().allMatch(way -> WitnessAgents.isWitness(configuration, way.name()))) {
            return SECOND_WAITS_FOR_WITNESS;
        }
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

}
