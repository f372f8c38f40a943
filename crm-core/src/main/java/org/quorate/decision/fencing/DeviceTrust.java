package org.quorate.decision.fencing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.agent.FenceDevice;
import org.quorate.decision.situation.DefinitionDigests;
import org.quorate.membership.NodeName;
import org.quorate.model.FencingProof;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.Secrets;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.FabricFencing;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Evidence;
import org.quorate.state.Evidence.Finding;
import org.quorate.state.ownership.FeatureLevel;

/**
 * Whether a fence device fences the node that it is meant to (docs/operate/fencing.md). A device with a wrong
 * plug finds an outlet off and reports success, while the node runs on. So its word counts only once it has
 * called the node on, and never after the node was seen alive although the device called it off.
 */
public final class DeviceTrust {

    static final String DUMMY = "fence_dummy";

    /** The crash kernel reports by itself, and there is nothing to ask. */
    static final String KDUMP = "fence_kdump";

    /** The host map counts by its entry for the node, and the host argument says where that entry goes. */
    private static final Pattern NOT_WIRING = Pattern
            .compile("pcmk_(?!host_argument).*|.*(timeout|delay|wait|retry).*");

    private final ClusterState state;
    private final EffectiveAttributes attributes;

    DeviceTrust(ClusterState state, EffectiveAttributes attributes) {
        this.state = state;
        this.attributes = attributes;
    }

    /** Whether the device is to switch power. One that only cuts a node off rightly leaves it running. */
    boolean isSwitch(Primitive device) {
        return FencingProof.isGivenBy(device) && !FabricFencing.isDoneBy(device, attributes)
                && !FenceDevices.isFabric(FenceDevice.of(device)) && !device.agent().type().equals(KDUMP);
    }

    /**
     * A digest of what decides which outlet the device switches for that node. A new password or timeout does
     * not change it, because it is often typed when the node is already off and cannot be called on again.
     */
    static String wiring(Primitive primitive, NodeName node) {
        var device = FenceDevice.of(primitive);
        var parameters = new TreeMap<>(device.parameters());
        parameters.keySet().removeIf(name -> NOT_WIRING.matcher(name).matches() || Secrets.isSecret(name));
        return DefinitionDigests.digest(device.agent() + " " + device.alias(node.value()), parameters);
    }

    /** The finding for the device as it is configured now. */
    Optional<Finding> finding(ResourceId device, NodeName node) {
        return state.evidence().plugs().stream()
                .filter(plug -> plug.device().equals(device) && plug.node().equals(node))
                .filter(plug -> switchOf(device).filter(one -> wiring(one, node).equals(plug.wiring()))
                        .isPresent())
                .map(Evidence.Plug::finding).findFirst();
    }

    /**
     * The devices that must call the node on just before they turn it off, because they have not yet. Until
     * every node is upgraded no answer can be recorded, and none is demanded.
     */
    Set<String> unproved(FenceMethod method, NodeName node) {
        return !FeatureLevel.isNewest(state)
                ? Set.of()
                : method.devices().stream()
                        .filter(device -> switchOf(device).isPresent() && finding(device, node).isEmpty())
                        .map(ResourceId::value).collect(Collectors.toSet());
    }

    /** Why the method's word does not count for the node, and what mends that; empty if it counts. */
    Optional<String> refutation(FenceMethod method, NodeName node) {
        if (state.evidence().equals(Evidence.NONE)) {
            return Optional.empty();
        }
        for (var device : method.devices()) {
            var finding = finding(device, node);
            if (finding.equals(Optional.of(Finding.OFF_WHILE_ALIVE))) {
                return Optional
                        .of("fence device " + device + " calls " + node + " off although it runs, so it "
                                + "is not used against " + node
                                + "; correct its plug with: crm configure edit " + device);
            }
            if (finding.equals(Optional.of(Finding.DUMMY))) {
                return Optional
                        .of("fence device " + device + " is " + DUMMY + ", which turns nothing off and "
                                + "counts only with 'security = insecure'; configure a real one");
            }
        }
        return method.devices().stream()
                .filter(_ -> state.evidence().survivals()
                        .contains(new Evidence.Survival(method.name(), node)))
                .filter(device -> switchOf(device).filter(one -> !one.agent().type().equals(DUMMY))
                        .isPresent())
                .findFirst()
                .map(device -> node + " came back without a reboot after " + method.name()
                        + " had reported it "
                        + "off, so its data may have had two owners, and " + method.name() + " is not used "
                        + "against it; check the data, correct the plug, and type: crm resource cleanup "
                        + device);
    }

    private Optional<Primitive> switchOf(ResourceId device) {
        return state.configuration().primitive(device).filter(this::isSwitch);
    }

    /** For the status: what speaks against the devices that are meant to fence a node. */
    public static List<String> refutations(ClusterState state, Instant now) {
        if (state.evidence().equals(Evidence.NONE)) {
            return List.of();
        }
        var attributes = new EffectiveAttributes(state.configuration(), now);
        var trust = new DeviceTrust(state, attributes);
        var devices = new FenceDevices(state.configuration(), attributes, now);
        return state.resourceNodes().stream().flatMap(node -> devices.against(node).stream()
                .flatMap(method -> trust.refutation(method, node).stream())).distinct().toList();
    }

    /** For the status: the running devices that still owe their first "on" for a member that they list. */
    public static List<String> notes(ClusterState state, Instant now) {
        var trust = new DeviceTrust(state, new EffectiveAttributes(state.configuration(), now));
        var notes = new ArrayList<String>();
        for (var subject : PlugChecks.subjects(state, now)) {
            var id = subject.device().id();
            var node = subject.node();
            boolean runs = state.resource(id).nodes().values().stream()
                    .anyMatch(on -> on.activity() instanceof Activity.Active);
            if (runs && trust.finding(id, node).isEmpty()
                    && FenceDevice.of(subject.device()).covers(node.value()) == FenceDevice.Cover.YES) {
                notes.add("fence device " + id + " has not yet called " + node + " on, so it could not fence "
                        + node + " after a loss of power");
            }
        }
        return notes;
    }
}
