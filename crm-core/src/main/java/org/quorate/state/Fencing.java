package org.quorate.state;

import java.time.Instant;
import org.quorate.membership.NodeName;

/** An ended attempt to fence a node; {@code how} names the device, or the operator who confirmed. */
public record Fencing(NodeName target, String how, Progress.Ending ending, Instant at) {

    /** How many fencing attempts the state keeps. */
    public static final int HISTORY = 50;
}
