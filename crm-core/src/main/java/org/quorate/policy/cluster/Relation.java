package org.quorate.policy.cluster;

/**
 * The effect of an ordering on its two actions, {@code first} and {@code then}. An ordering can have several
 * relations. Without any it has no effect.
 */
public enum Relation {

    /** If both actions run, {@code first} runs before {@code then}. */
    ORDERED,
    /** If {@code first} is unrunnable, so is {@code then}. */
    UNRUNNABLE_FIRST_BLOCKS,
    /** If {@code first} is required, so is {@code then}. For example, one stop forces another. */
    FIRST_IMPLIES_THEN,
    /** If {@code then} is required, so is {@code first}. */
    THEN_IMPLIES_FIRST,
    /** If {@code then} is required and its resource is currently promoted, {@code first} is required. */
    PROMOTED_THEN_IMPLIES_FIRST,
    /** If {@code first} is required, so is {@code then} on the same node. */
    FIRST_IMPLIES_SAME_NODE_THEN,
    /**
     * If {@code then} cannot migrate or run, {@code first} is unrunnable. If {@code then} is required, so is
     * {@code first}.
     */
    UNMIGRATABLE_THEN_BLOCKS,
    /** Applies only if {@code first} cannot migrate. */
    IF_FIRST_UNMIGRATABLE,
    /** Applies only if both actions are on the same node. */
    IF_ON_SAME_NODE,
    /** Applies only if {@code first} is required and the actions are not on different nodes. */
    IF_REQUIRED_ON_SAME_NODE,
    /** Applies only if {@code first} is on the node of {@code then} or, for a migration, on its target. */
    IF_ON_SAME_NODE_OR_TARGET,
    /** If one action is in the graph, so is the other, even if it is optional. */
    THEN_IMPLIES_FIRST_GRAPHED, FIRST_IMPLIES_THEN_GRAPHED,
    /** The ordering has no inverse ({@code symmetrical=false}). */
    ASYMMETRIC,
    /** The ordering is valid even between an action on a guest node and an action of that guest. */
    GUEST_ALLOWED,
    /** Links the stop and start of a restart or move. A required start makes the stop required. */
    INTERMEDIATE_STOP,
    /** If {@code first} is unrunnable, {@code then} becomes a real action that cannot migrate. */
    FIRST_ELSE_THEN,
    /** Orders the probe of a connection after the start of its container. */
    NESTED_REMOTE_PROBE,
    /** A minimum number of the {@code first} actions must be runnable (clone-min, require-all=false). */
    MIN_RUNNABLE,
    /** Links a probe to an action that waits for it. */
    PROBE,
    /** If {@code then} is required, {@code first} is cancelled. For example, a stop cancels a reload. */
    THEN_CANCELS_FIRST;

    /** Relations are read very often, so a link stores them as bits. */
    @SuppressWarnings("EnumOrdinal")
    private final int bit = 1 << ordinal();

    int bit() {
        return bit;
    }
}
