package org.quorate.crmsh.agents;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.agent.AgentMetadata;

/**
 * An agent and the values to run it with.
 *
 * @param metadata the agent's metadata, including its advised timeouts
 * @param parameters passed as OCF_RESKEY_name
 * @param meta passed as OCF_RESKEY_CRM_meta_name
 */
public record ConfiguredAgent(AgentMetadata metadata, SortedMap<String, String> parameters,
        SortedMap<String, String> meta) {

    public ConfiguredAgent {
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        meta = Collections.unmodifiableSortedMap(new TreeMap<>(meta));
    }

    /** Whether the test should include promotion. */
    public boolean isPromotable() {
        return meta.getOrDefault("promotable", "").equals("true");
    }
}
