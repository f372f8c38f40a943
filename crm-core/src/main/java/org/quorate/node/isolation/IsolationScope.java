package org.quorate.node.isolation;

/** Which resources an isolation releases. */
public enum IsolationScope {
    /** The at-most-one resources. The others keep running. */
    OWNED,
    /**
     * The at-most-one resources, including unprobed ones that an earlier daemon may have left. No leftovers
     * remain afterwards.
     */
    OWNED_BY_ANY_LIFE,
    /** All resources that may run on the node. */
    EVERYTHING
}
