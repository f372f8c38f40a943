package org.quorate.membership.setup;

import org.quorate.membership.NodeName;

/** Advice for the operator about a voter that has lost its data or has a duplicate name. */
public final class Advice {

    /**
     * The node must return as a new voter. Under its old number it could vote twice or forget what it
     * confirmed.
     */
    public static final String RETURN = "Restore the whole data folder as it was when the daemon ended, or "
            + "have this node return as a new voter: type 'crm cluster replace NODE' on a running node, then "
            + "here the command 'quorated rejoin ...' that it shows, then 'crm cluster start'";

    /** The advice when two daemons use one node name. */
    public static final String DUPLICATE_NAME = "Is this a copy of another node's folder? Each node needs "
            + "the one that was made for it. For a node that has moved to a new address type 'crm cluster "
            + "replace NODE LOG-ADDRESS HEARTBEAT-ADDRESS...' on a running node";

    /** The advice when two nodes have gone on alone. */
    public static final String ONE_OF_TWO = "Their logs cannot be merged, and both may have run the same "
            + "resources. Choose the node whose data is to be kept, and stop the other. Then type "
            + "'crm cluster replace NODE' for it on the one that is kept";

    private Advice() {}

    /** What must come before the replacement of a node whose peer has no quorum without it. */
    public static String forceFirst(NodeName refused) {
        return "That needs quorum, so first type 'systemctl stop quorated' on " + refused
                + ", and then 'crm cluster force-quorum' here";
    }

    /** Says that a node is a rival. */
    public static String rival(NodeName node) {
        return "SPLIT CLUSTER: node " + node + " and this node have both gone on alone";
    }
}
