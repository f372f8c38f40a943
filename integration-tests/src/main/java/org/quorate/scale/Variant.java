package org.quorate.scale;

/** The state of a generated cluster. */
public enum Variant {
    /** All nodes are members, and nothing has been probed yet. */
    COLD_START,
    /** Every resource runs on its assigned node. */
    SETTLED,
    /** A settled cluster that has just lost one node. */
    NODE_LOST
}
