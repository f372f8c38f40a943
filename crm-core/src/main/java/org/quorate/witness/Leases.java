package org.quorate.witness;

import java.util.function.ToLongFunction;
import org.quorate.membership.NodeName;

/**
 * What a node's heartbeats know, in nanoseconds on CLOCK_BOOTTIME.
 *
 * @param askedAt when it asked for the last lease that it got
 * @param grantedAt when it may last have answered "member" to another node
 */
public record Leases(boolean isHeld, long askedAt, ToLongFunction<NodeName> grantedAt) {}
