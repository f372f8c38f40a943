package org.quorate.policy.cluster;

import org.jspecify.annotations.Nullable;

/**
 * A hash table of actions by key and requested node. It has resources times nodes entries, so it allocates no
 * object per entry. Entries with the same key are adjacent.
 */
final class ActionNames {

    private static final int FIRST_SIZE = 256;
    /** Spreads similar hash codes over all bits: 2^32 divided by the golden ratio. */
    private static final int SPREAD = 0x9E3779B9;

    private @Nullable GraphAction[] actions = new GraphAction[FIRST_SIZE];
    private @Nullable Node[] nodes = new Node[FIRST_SIZE];
    private int size;

    /** @param node null for an action that was requested without a node */
    @Nullable
    GraphAction get(String key, @Nullable Node node) {
        return actions[place(key, node)];
    }

    /** Adds the action, or replaces the one with the same key and node. */
    void put(@Nullable Node node, GraphAction action) {
        int place = place(action.key(), node);
        if (actions[place] == null) {
            size++;
        }
        actions[place] = action;
        nodes[place] = node;
        if (size * 2 > actions.length) {
            grow();
        }
    }

    /** The slot of the entry, or the free slot that it would take. */
    private int place(String key, @Nullable Node node) {
        int mask = actions.length - 1;
        int begin = (key.hashCode() * SPREAD) >>> 7;
        int place = (begin + (node == null ? 0 : node.number() + 1)) & mask;
        while (true) {
            var there = actions[place];
            if (there == null || (nodes[place] == node && there.key().equals(key))) {
                return place;
            }
            place = (place + 1) & mask;
        }
    }

    private void grow() {
        var oldActions = actions;
        var oldNodes = nodes;
        actions = new GraphAction[oldActions.length * 2];
        nodes = new Node[oldNodes.length * 2];
        size = 0;
        for (int i = 0; i < oldActions.length; i++) {
            var action = oldActions[i];
            if (action != null) {
                put(oldNodes[i], action);
            }
        }
    }
}
