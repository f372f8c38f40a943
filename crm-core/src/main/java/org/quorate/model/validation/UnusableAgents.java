package org.quorate.model.validation;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.FencingProof;
import org.quorate.model.Problem;
import org.quorate.model.text.Suggestion;

/** The agents that need a part of Pacemaker's stack that Quorate lacks. A commit refuses them. */
public final class UnusableAgents {

    private static final String DLM = "the lock manager DLM needs Corosync, so it cannot run under Quorate,"
            + " and neither can GFS2 or what else needs it; leave such a cluster on Pacemaker, or mount a"
            + " plain file system on one node at a time";

    private static final String WATCHDOG = "a watchdog needs no device here: set 'watchdog = auto' in"
            + " quorated.conf; it is used when a node has no fence device, or its device fails";

    private UnusableAgents() {}

    /** Why the agent cannot be used, and what to do instead; empty if it can. */
    public static Optional<String> refusal(AgentName agent) {
        return switch (agent.standard() + ":" + agent.type()) {
            case "ocf:controld", "systemd:dlm", "systemd:dlm.service", "service:dlm", "lsb:dlm" ->
                Optional.of(DLM);
            case "stonith:fence_watchdog" -> Optional.of(WATCHDOG);
            default -> Optional.empty();
        };
    }

    /** One problem for each primitive that has such an agent. */
    public static List<Problem> problems(Configuration configuration) {
        return configuration.primitives().stream().flatMap(primitive -> refusal(primitive.agent())
                .map(why -> new Problem("primitive " + primitive.id(), why)).stream()).toList();
    }

    /**
     * A suffix for the message that an agent is missing: the package that it needs, why none would help, or
     * the nearest name. It never suggests an agent that is refused, or whose fencing proves nothing.
     */
    public static String hint(AgentName missing, Collection<AgentName> installed) {
        if (refusal(missing).isEmpty() && missing.provider().equals("heartbeat")
                && installed.stream().noneMatch(agent -> agent.provider().equals("heartbeat"))) {
            return "; install the package resource-agents";
        }
        if (refusal(missing).isEmpty() && missing.isExternalPlugin()
                && installed.stream().noneMatch(AgentName::isExternalPlugin)) {
            return "; install the package cluster-glue";
        }
        return refusal(missing).map(why -> "; " + why).orElseGet(() -> Suggestion.hint(missing.toString(),
                installed.stream()
                        .filter(agent -> refusal(agent).isEmpty() && FencingProof.doubt(agent).isEmpty())
                        .map(AgentName::toString).toList()));
    }
}
