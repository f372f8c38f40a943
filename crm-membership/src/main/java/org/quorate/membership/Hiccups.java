package org.quorate.membership;

import java.time.Duration;

/**
 * The worst short interruptions that a node has seen within {@link #MEMORY}, or since its daemon started.
 *
 * @param answersLate how long a majority's answer to a renewal was overdue, whether for a stall or for losses
 * @param stoodStill how long the node itself did not run
 */
public record Hiccups(Duration answersLate, Duration stoodStill) {

    public static final Hiccups NONE = new Hiccups(Duration.ZERO, Duration.ZERO);
    public static final Duration MEMORY = Duration.ofHours(24);
    /** A longer interruption is an outage. No failure detection should be set to outlast it. */
    public static final Duration LONGEST = Duration.ofSeconds(4);
}
