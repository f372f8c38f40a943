package org.quorate.crmsh.imported;

import java.util.Map;
import org.quorate.model.AgentName;

/** Chooses the agent for an imported address. */
public final class AddressAgent {

    private AddressAgent() {}

    /**
     * Chooses IPaddr2 if a label or broadcast address is given. Ours sets neither, but the user's
     * scripts may depend on them.
     */
    public static AgentName of(Map<String, String> parameters) {
        return parameters.containsKey("iflabel") || parameters.containsKey("broadcast")
                ? AgentName.ocf("heartbeat", "IPaddr2")
                : AgentName.ocf("quorate", "IPaddr");
    }
}
