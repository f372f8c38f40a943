package org.quorate.model;

import java.util.List;
import java.util.Set;
import org.quorate.model.Resource.Primitive;

/** The names under which a witness is configured as a fence device (docs/operate/witness.md). */
public final class WitnessAgents {

    public static final AgentName OWN = AgentName.parse("stonith:witness").orElseThrow();
    private static final Set<String> TYPES = Set.of(OWN.type(), "fence_sbd", "external/sbd");

    private WitnessAgents() {}

    public static boolean include(AgentName agent) {
        return agent.standard().equals("stonith") && TYPES.contains(agent.type());
    }

    /** All devices with such an agent. SBD's disk is often configured once for each node. */
    public static List<Primitive> in(Configuration configuration) {
        return configuration.primitives().stream().filter(one -> include(one.agent())).toList();
    }

    public static boolean isWitness(Configuration configuration, ResourceId device) {
        return configuration.primitive(device).filter(one -> include(one.agent())).isPresent();
    }
}
