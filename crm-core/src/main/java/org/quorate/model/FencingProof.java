package org.quorate.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.model.Resource.Primitive;

/**
 * Knows the fence devices that can report success while their target runs on. Their success is no proof, so
 * they never fence a node by themselves (docs/fencing.md). The list follows the source of fence-agents 4.12.
 * An agent that is not listed is trusted to keep the promise of the fence agent API.
 */
public final class FencingProof {

    private static final Map<String, String> AGENTS = Map.of(
            "fence_sbd", "only writes a request to a disk, which Quorate does not read",
            "fence_rcd_serial", "only pulses a reset cable, and succeeds also if that is unplugged",
            "fence_crosslink", "turns nothing off, and takes a missing answer to a ping for death",
            "fence_heuristics_ping", "only tests the network of the node that runs it",
            "fence_compute", "only tells OpenStack that the node is down",
            "fence_evacuate", "only tells OpenStack to move the node's instances");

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
        return Optional.ofNullable(AGENTS.get(agent.type())).filter(_ -> agent.standard().equals("stonith"))
                .map(what -> agent.type() + " " + what);
    }

    /** Every set of parameters counts, whatever its rule: any node may be the one that runs the device. */
    private static Optional<String> harmlessAction(Primitive device) {
        return device.params().stream().flatMap(set -> set.values().entrySet().stream())
                .filter(one -> REPLACING.contains(one.getKey())
                        && HARMLESS.contains(one.getValue().strip().toLowerCase(Locale.ROOT)))
                .findFirst().map(one -> one.getKey() + "=" + one.getValue() + " turns no node off");
    }
}
