package org.quorate.policy.cluster;

import java.util.List;

/**
 * The history of one resource on one node ({@code lrm_resource}). There are resources times nodes of them, so
 * the fields that are always needed are parsed once, in one pass over the status section.
 *
 * @param name the name of the resource in this history
 * @param agent the agent that ran the operations
 * @param entries the oldest first
 */
public record Recorded(Node node, String name, Agent agent, List<HistoryEntry> entries) {

    /** Whether any entry is a recurring operation. */
    public boolean isRecurring() {
        for (var entry : entries) {
            if (entry.intervalMs() > 0) {
                return true;
            }
        }
        return false;
    }
}
