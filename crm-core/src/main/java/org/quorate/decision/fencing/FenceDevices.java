package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceDevice.Cover;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.FencingProof;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.WitnessAgents;
import org.quorate.rules.ClusterZone;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.FabricFencing;
import org.quorate.rules.NodeFacts;
import org.quorate.rules.Rules;

/** The configured fence devices: primitives of class stonith whose target-role is not Stopped. */
final class FenceDevices {

    /** The meta-attribute that marks an unfencing device. It is passed on as a parameter. */
    private static final String PROVIDES = "provides";

    private final Configuration configuration;
    private final EffectiveAttributes attributes;
    private final Instant now;
    private final Predicate<NodeName> isWitnessed;

    /** The devices that are run as agents, which a witness is not. */
    FenceDevices(Configuration configuration, EffectiveAttributes attributes, Instant now) {
        this(configuration, attributes, now, _ -> false);
    }

    /** @param isWitnessed whether a witness counts against that node */
    FenceDevices(Configuration configuration, EffectiveAttributes attributes, Instant now,
            Predicate<NodeName> isWitnessed) {
        this.isWitnessed = isWitnessed;
        this.configuration = configuration;
        this.attributes = attributes;
        this.now = now;
    }

    /**
     * The ways to fence the node, in the order in which they are tried. These are its topology levels if it
     * has any, else the single devices in order of definition. A device without a host list is asked when it
     * is used. A way whose success would prove nothing is left out.
     */
    List<FenceMethod> against(NodeName target) {
        return configured(target).stream()
                .filter(means -> isWitness(means)
                        ? isWitnessed.test(target)
                        : prove(configuration, means.devices()))
                .toList();
    }

    /** A witness counts only in a level of its own. */
    boolean isWitness(FenceMethod method) {
        return WitnessAgents.isWitness(configuration, method.name());
    }

    /** Those of the ways to fence the node that no location forbids the other node to use. */
    List<FenceMethod> usable(NodeName target, NodeFacts by) {
        return against(target).stream()
                .filter(method -> method.devices().stream().noneMatch(id -> isBanned(id, by))).toList();
    }

    /** The devices with their parameters on the node that runs them. */
    List<FenceDevice> of(FenceMethod method, NodeFacts by) {
        return primitives(method).map(primitive -> device(primitive, by)).toList();
    }

    /**
     * Whether success proves that the target's boot has ended, and not only its access to a disk or network.
     */
    boolean cutsPower(FenceMethod method) {
        return isWitness(method) || primitives(method).anyMatch(device -> FencingProof.isGivenBy(device)
                && !FabricFencing.isDoneBy(device, attributes)
                && device.params().stream().noneMatch(set -> set.values().containsKey(PROVIDES)));
    }

    static boolean isFabric(FenceDevice device) {
        return FabricFencing.isAgent(device.agent()) || device.parameter(PROVIDES).isPresent();
    }

    private Stream<Primitive> primitives(FenceMethod method) {
        return method.devices().stream().flatMap(id -> configuration.primitive(id).stream());
    }

    /** Whether the success of all these devices proves that their target is off. One proof is enough. */
    static boolean prove(Configuration configuration, List<ResourceId> devices) {
        return devices.stream().flatMap(id -> configuration.primitive(id).stream())
                .anyMatch(FencingProof::isGivenBy);
    }

    /** Whether devices are configured for the node, but none of them counts. */
    boolean lacksOnlyProof(NodeName target) {
        return against(target).isEmpty() && !configured(target).isEmpty();
    }

    private List<FenceMethod> configured(NodeName target) {
        var levels = Topology.against(configuration, target);
        var all = levels.isEmpty()
                ? configuration.primitives().stream().filter(Primitive::isFenceDevice)
                        .map(device -> FenceMethod.of(device.id())).toList()
                : levels;
        return all.stream()
                .filter(means -> means.devices().stream().allMatch(device -> canFence(device, target)))
                .toList();
    }

    private boolean canFence(ResourceId id, NodeName target) {
        return configuration.primitive(id).filter(Primitive::isFenceDevice)
                .filter(primitive -> attributes.options(primitive).targetRole() != Role.STOPPED)
                .filter(primitive -> device(primitive, new NodeFacts(target, new TreeMap<>()))
                        .covers(target.value()) != Cover.NO)
                .isPresent();
    }

    /** The device with its parameters on the node that runs the agent. */
    FenceDevice device(Primitive primitive, NodeFacts by) {
        var parameters = new TreeMap<>(attributes.parameters(primitive, by));
        Optional.ofNullable(attributes.meta(primitive).get(PROVIDES))
                .ifPresent(what -> parameters.put(PROVIDES, what));
        return new FenceDevice(primitive.id().value(), primitive.agent().type(), parameters);
    }

    /** Whether a location bans the device from the node. The device may be unreachable from there. */
    boolean isBanned(ResourceId device, NodeFacts by) {
        return configuration.constraints().stream()
                .anyMatch(constraint -> constraint instanceof Constraint.Location location
                        && location.resource().equals(device)
                        && Rules.score(location.preference(), by, ClusterZone.at(configuration, now))
                                .isMinusInfinite());
    }
}
