package org.quorate.state;

import java.time.Instant;

/**
 * How often an operation of a resource failed on a node. A count of 1,000,000 is INFINITY.
 *
 * @param last the last failure; it is kept after the stop that recovers from it
 */
public record Failures(int count, OpRecord last) {

    public static final int INFINITY = 1_000_000;
    /** The operation key of a count that an operator set where nothing had failed. It has no on-fail. */
    public static final String MANUAL = "manual_0";

    public Failures {
        count = Math.clamp(count, 0, INFINITY);
    }

    /** The time of the last failure. */
    public Instant at() {
        return last.at();
    }
}
