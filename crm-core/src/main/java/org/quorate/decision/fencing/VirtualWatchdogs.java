package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.Configuration;
import org.quorate.model.Danger;
import org.quorate.model.MetaAttributes;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.options.QuorumLoss;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.KillableAgents;
import org.quorate.state.ClusterState;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.PossibleOwner;
import org.quorate.state.WatchdogKind;
import org.quorate.state.ownership.Families;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Pairs;

/**
 * Decides what a watchdog on a virtual machine may guard, by itself or under a witness. A hypervisor pauses
 * it together with its guest. So the others wait for a reset that does not come, take the data over, and the
 * guest wakes as a second owner (docs/design/watchdog.md).
 */
public final class VirtualWatchdogs {

    /** Their promotion takes a SCSI reservation away from the old owner, unless all registrants share it. */
    private static final Set<String> RESERVING = Set.of("sg_persist", "mpathpersist");
    private static final Set<String> SHARED_RESERVATIONS = Set.of("7", "8");
    private static final String WAYS_OUT = "add a fence device, or state that the machines are"
            + " never paused: ";

    private final ClusterState state;
    private final Configuration configuration;
    private final Instant now;
    private final EffectiveAttributes attributes;
    private final Families families;

    private VirtualWatchdogs(ClusterState state, Configuration configuration, Instant now) {
        this.state = state;
        this.configuration = configuration;
        this.now = now;
        attributes = new EffectiveAttributes(configuration, now);
        families = new Families(configuration);
    }

    /** For a commit: the new data that would rest on such a watchdog. */
    public static List<Problem> problems(ClusterState state, Configuration after, Instant now) {
        if (areAbsent(state)) {
            return List.of();
        }
        var present = new VirtualWatchdogs(state, state.configuration(), now);
        var next = new VirtualWatchdogs(state, after, now);
        return next.told(next.exposed().filter(id -> !present.isData(id)));
    }

    /** For a commit: the data that the cluster has already, and that begins to rest on one. */
    public static List<Problem> warnings(ClusterState state, Configuration after, Instant now) {
        if (areAbsent(state)) {
            return List.of();
        }
        var present = new VirtualWatchdogs(state, state.configuration(), now);
        var known = present.exposed().collect(Collectors.toSet());
        var next = new VirtualWatchdogs(state, after, now);
        return next.told(next.exposed().filter(id -> present.isData(id) && !known.contains(id)));
    }

    /** For the status: one for each family of resources that rests on one. It still fails over. */
    public static List<Danger> unsafe(ClusterState state, Instant now) {
        if (areAbsent(state)) {
            return List.of();
        }
        var rule = new VirtualWatchdogs(state, state.configuration(), now);
        return rule.firsts(Stream.concat(rule.exposed(), rule.escaped()))
                .map(id -> state.configuration().topOf(id))
                .map(top -> new Danger(top,
                        rule.danger() + "crm resource meta " + top + " set isolation watchdog"))
                .toList();
    }

    /**
     * Whether a takeover must wait for the node's fence device, although the owner has armed its watchdog.
     */
    static boolean needsDevice(ClusterState state, ResourceId resource, PossibleOwner owner, Instant now) {
        if (!isVirtual(state, owner.node()) || !reliesOnReset(owner)) {
            return false;
        }
        var rule = new VirtualWatchdogs(state, state.configuration(), now);
        return !rule.survivesPause(resource.resource()) && rule.hasDevice(owner.node());
    }

    /** Whether the node leaves its fencing to its device, and does not submit to the witness. */
    static boolean needsDevice(ClusterState state, NodeName node, Instant now) {
        if (!isVirtual(state, node)) {
            return false;
        }
        var rule = new VirtualWatchdogs(state, state.configuration(), now);
        return rule.hasDevice(node) && rule.vulnerable().findAny().isPresent();
    }

    /** Nothing changes before every node knows {@code isolation=watchdog}, which is the way out. */
    private static boolean isVirtual(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        return status != null && status.traits().watchdog() == WatchdogKind.VIRTUAL
                && FeatureLevel.isNewest(state);
    }

    private static boolean areAbsent(ClusterState state) {
        return state.nodes().keySet().stream().noneMatch(node -> isVirtual(state, node));
    }

    private static boolean reliesOnReset(PossibleOwner owner) {
        return owner.terms().newest().map(terms -> terms.guard() == Guard.WATCHDOG)
                .orElse(owner.isProtectedBy(PossibleOwner.Protection.WATCHDOG));
    }

    /** Whether the storage refuses an owner that wakes, or the operator has stated that none sleeps. */
    private boolean survivesPause(ResourceId id) {
        return families.of(id).stream().flatMap(member -> configuration.primitive(member).stream())
                .anyMatch(member -> reserves(member)
                        || "watchdog".equals(attributes.meta(member).get("isolation")));
    }

    private boolean reserves(Primitive primitive) {
        return RESERVING.contains(primitive.agent().type())
                && Claim.of(configuration, primitive.id()) == Claim.PROMOTE
                && NvSet.unconditional(primitive.params(), "reservation_type")
                        .filter(SHARED_RESERVATIONS::contains).isEmpty();
    }

    /** A pair uses no device that leaves its peer running. fence_kdump only hears of a crash. */
    private boolean hasDevice(NodeName node) {
        var devices = new FenceDevices(configuration, attributes, now);
        return OptionCatalog.isOn(configuration, "fencing-enabled") && devices.against(node).stream()
                .filter(method -> !Pairs.isPair(state) || devices.cutsPower(method))
                .flatMap(method -> method.devices().stream())
                .flatMap(id -> configuration.primitive(id).stream())
                .anyMatch(device -> !device.agent().type().equals(DeviceTrust.KDUMP));
    }

    private boolean hasWitness(NodeName node) {
        var devices = new FenceDevices(configuration, attributes, now, _ -> true);
        return devices.against(node).stream().anyMatch(devices::isWitness);
    }

    /** The nodes from which data is taken over on the word of such a watchdog alone. */
    private List<NodeName> relying() {
        if (!OptionCatalog.isOn(configuration, "fencing-enabled")) {
            // No takeover has any proof then, and the status says so.
            return List.of();
        }
        boolean isWaitedFor = !Pairs.isPair(state) && state.nodes().size() > 1
                && !QuorumLoss.of(configuration).needsFencing();
        return state.resourceNodes().stream().filter(node -> isVirtual(state, node) && !hasDevice(node)
                && (hasWitness(node) || (isWaitedFor && hasCountingWatchdog(node)))).toList();
    }

    private boolean hasCountingWatchdog(NodeName node) {
        var status = state.nodes().get(node);
        return status != null && Owners.isolationOf(state, status) == Isolation.WATCHDOG;
    }

    private boolean isData(ResourceId id) {
        return configuration.primitive(id)
                .filter(one -> !one.isFenceDevice() && Claim.of(configuration, id) != Claim.NOTHING
                        && MetaAttributes.exclusivity(configuration, id) == Exclusivity.AT_MOST_ONE
                        && !KillableAgents.isKillable(one, attributes.options(one)))
                .isPresent();
    }

    private Stream<ResourceId> vulnerable() {
        return configuration.primitives().stream().map(Primitive::id)
                .filter(id -> isData(id) && !survivesPause(id));
    }

    private Stream<ResourceId> exposed() {
        return relying().isEmpty() ? Stream.empty() : vulnerable();
    }

    /** What was meant to be killed, and has fallen back on the reset because killing would not end it. */
    private Stream<ResourceId> escaped() {
        var nodes = relying();
        return state.resources().entrySet().stream()
                .filter(each -> each.getValue().owners().stream()
                        .anyMatch(owner -> nodes.contains(owner.node()) && !owner.isLost()
                                && (reliesOnReset(owner)
                                        || (owner.isProtectedBy(PossibleOwner.Protection.NONE)
                                                && hasWitness(owner.node())))))
                .map(each -> each.getKey().resource())
                .filter(id -> configuration.primitive(id).filter(one -> !one.isFenceDevice()).isPresent()
                        && !survivesPause(id));
    }

    /** One statement covers a family, so each is named once. */
    private Stream<ResourceId> firsts(Stream<ResourceId> ids) {
        var named = new HashSet<ResourceId>();
        return ids.filter(id -> named.add(families.of(id).getFirst()));
    }

    private List<Problem> told(Stream<ResourceId> ids) {
        return firsts(ids).map(id -> new Problem("primitive " + id, danger() + "meta isolation=watchdog"))
                .toList();
    }

    private String danger() {
        return "is guarded only by the watchdog of a virtual machine ("
                + relying().stream().map(NodeName::value).collect(Collectors.joining(", "))
                + "), which its hypervisor pauses too, so a pause can give it two owners; " + WAYS_OUT;
    }
}
