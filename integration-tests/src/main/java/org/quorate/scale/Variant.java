package org.quorate.scale;

/** In which state a generated cluster is. */
public enum Variant {
    /** All nodes are members, and nothing has been probed yet. */
    COLD_START,
    /** Everything runs where it is to run. */
    SETTLED,
    /** A settled cluster that has just lost one node. */
    NODE_LOST
}
