package org.quorate.node.isolation;

import org.quorate.state.Guard;

/** What a node has of a resource, and how and when it ends that without a lease. */
public record HoldTerms(Guard guard, Hold.Holding holding, Hold.Offsets offsets) {

    /** The terms of what other nodes may run too, such as an instance that is not promoted. */
    public static final HoldTerms SHARED = kept(Hold.Holding.INSTANCE);

    /** Terms without a deadline. */
    static HoldTerms kept(Hold.Holding holding) {
        return new HoldTerms(Guard.KEEP, holding, Hold.Offsets.NONE);
    }
}
