package org.quorate.membership;

import java.time.Duration;
import java.util.List;

/**
 * Asks whether this node may start a role that other nodes may still own. The voters are asked until they
 * confirm.
 *
 * @param id chosen by the caller; unique within one life
 * @param requiredIndex the index at which the last of the owners was declared lost
 * @param owners all other possible owners of the role; at most 16, so that the question fits into one
 *     datagram
 * @param leastAge the minimum age of the last "member" answer to each owner: (L + B) x 1.03, with the timings
 *     in force at adoption
 */
public record TakeoverQuestion(long id, long requiredIndex, List<Owner> owners, Duration leastAge) {

    public static final int MOST_OWNERS = 16;

    public TakeoverQuestion {
        owners = List.copyOf(owners);
        if (owners.size() > MOST_OWNERS) {
            throw new IllegalArgumentException("more than " + MOST_OWNERS + " possible owners");
        }
        if (leastAge.isNegative()) {
            throw new IllegalArgumentException("the takeover wait must not be negative: " + leastAge);
        }
    }
}
