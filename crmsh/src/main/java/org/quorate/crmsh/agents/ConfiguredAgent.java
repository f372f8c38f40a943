package org.quorate.crmsh.agents;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.agent.AgentMetadata;

/**
 * An agent with what it is to be run with.
 *
 * @param metadata   what it says of itself, such as how long its actions take
 * @param parameters as OCF_RESKEY_name
 * @param meta       as OCF_RESKEY_CRM_meta_name
 */
public record ConfiguredAgent(AgentMetadata metadata, SortedMap<String, String> parameters,
        SortedMap<String, String> meta) {

    public ConfiguredAgent {
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        meta = Collections.unmodifiableSortedMap(new TreeMap<>(meta));
    }

    /** Whether it is to be led through the promoted role too. */
    public boolean isPromotable() {
        return meta.getOrDefault("promotable", "").equals("true");
    }
}
