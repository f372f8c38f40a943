package org.quorate.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.Resource.Primitive;

/**
 * Knows the fence devices that can report success while their target runs on. Their success is no proof, so
 * they never fence a node by themselves (docs/operate/fencing.md). The lists follow the source of
 * fence-agents 4.12 and cluster-glue 1.0.12. An agent that is not listed is trusted to keep the promise of
 * the fence agent API.
 */
public final class FencingProof {

    private static final String UNREAD_DISK = "only writes a request, which binds no node that has "
            + "not submitted to it as a witness";
    private static final String RESET_CABLE = "only pulses a reset cable, and succeeds also if that is"
            + " unplugged";

    private static final Map<String, String> AGENTS = Map.of(
            "fence_sbd", UNREAD_DISK, "witness", UNREAD_DISK,
            "fence_rcd_serial", RESET_CABLE,
            "fence_crosslink", "turns nothing off, and takes a missing answer to a ping for death",
            "fence_heuristics_ping", "only tests the network of the node that runs it",
            "fence_compute", "only tells OpenStack that the node is down",
            "fence_evacuate", "only tells OpenStack to move the node's instances");

    private static final String BY_SSH = "only asks its target to reboot itself";
    private static final String UNCHECKED = "reports success also if its request has failed";

    private static final Map<String, String> PLUGINS = Map.of(
            "ssh", BY_SSH, "external/ssh", BY_SSH,
            "external/hmchttp", UNCHECKED, "external/ibmrsa-telnet", UNCHECKED, "external/vmware", UNCHECKED,
            "external/xen0", "takes a missing answer to a ping for death",
            "external/sbd", UNREAD_DISK, "rcd_serial", RESET_CABLE,
            "suicide", "can only reset the node that runs it",
            "null", "does nothing");

    /** The parameters that replace the action with which a node is fenced. */
    private static final List<String> REPLACING = List.of("action", "pcmk_reboot_action", "pcmk_off_action");
    /** The actions that cut no power. {@code diag} sends an interrupt, which the target may ignore. */
    private static final Set<String> HARMLESS = Set.of("diag", "on", "status", "monitor", "list",
            "list-status", "metadata", "validate-all");

    private FencingProof() {}

    /** Whether this is a fence device whose success proves that its target is off, or cut off. */
    public static boolean isGivenBy(Primitive primitive) {
        return primitive.isFenceDevice() && doubt(primitive).isEmpty();
    }

    /** Why the success of a fence device proves nothing, as a clause; empty if it is a proof. */
    public static Optional<String> doubt(Primitive device) {
        return doubt(device.agent()).or(() -> harmlessAction(device));
    }

    /** The same, as far as the agent alone tells. */
    public static Optional<String> doubt(AgentName agent) {
        return Optional.ofNullable(AGENTS.get(agent.type()))
                .or(() -> Optional.ofNullable(PLUGINS.get(agent.type())))
                .filter(_ -> agent.standard().equals("stonith"))
                .map(what -> agent.type() + " " + what);
    }

    /** Every set of parameters counts, whatever its rule: any node may be the one that runs the device. */
    private static Optional<String> harmlessAction(Primitive device) {
        return device.params().stream().flatMap(set -> set.values().entrySet().stream())
                .filter(one -> isHarmless(device.agent(), one.getKey(),
                        one.getValue().strip().toLowerCase(Locale.ROOT)))
                .findFirst().map(one -> one.getKey() + "=" + one.getValue() + " turns no node off");
    }

    /** libvirt's reboot only asks the guest's operating system. */
    private static boolean isHarmless(AgentName agent, String parameter, String value) {
        return (REPLACING.contains(parameter) && HARMLESS.contains(value))
                || (agent.type().equals("external/libvirt") && parameter.equals("reset_method")
                        && value.equals("reboot"));
    }
}
