package org.quorate.membership.lease;

import java.time.Duration;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Lease;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standing;
import org.quorate.membership.Standings;
import org.quorate.membership.VoterList;

/**
 * The lease of one incarnation, from the holder's side.
 *
 * @param memberAsOf for each voter, the send time of the newest Renew that it answered with "member"
 * @param verdict MEMBER until one voter answers LOST, then LOST permanently
 */
record LeaseHolding(Incarnation mine, Readings<NodeName> memberAsOf, Standing verdict) {

    static LeaseHolding of(Incarnation mine) {
        return new LeaseHolding(mine, Readings.empty(), Standing.MEMBER);
    }

    /**
     * Counts an answer. Ignores it if it is about another incarnation, uses a newer voter list, or comes from
     * a replaced voter of the same name.
     */
    LeaseHolding answered(NodeName voter, Message.Answer answer, Standings own) {
        if (!answer.incarnation().equals(mine) || mine.equals(Incarnation.NONE)) {
            return this;
        }
        return switch (answer.standing()) {
            case LOST -> lost();
            case UNKNOWN -> this;
            case MEMBER -> countsForMe(voter, answer, own)
                    ? new LeaseHolding(mine, memberAsOf.with(voter, answer.sentAt()), verdict)
                    : this;
        };
    }

    private boolean countsForMe(NodeName voter, Message.Answer answer, Standings own) {
        return verdict != Standing.LOST && own.list().counts(voter, answer.votersVersion())
                && memberAsOf.get(voter, Long.MIN_VALUE) < answer.sentAt();
    }

    /** Drops the answers of voters that have left the list. */
    LeaseHolding afterVoterChange(VoterList before, VoterList now) {
        return new LeaseHolding(mine, memberAsOf.only(voter -> now.keeps(before, voter)), verdict);
    }

    LeaseHolding lost() {
        return new LeaseHolding(mine, Readings.empty(), Standing.LOST);
    }

    boolean isLost() {
        return verdict == Standing.LOST;
    }

    /**
     * The end of the lease, or {@link Lease#NONE}. It counts from the send time, so a late answer gains
     * nothing.
     */
    long until(Standings own, Duration lease) {
        long asOf = Majority.reachedBy(own, memberAsOf);
        return asOf == Majority.NONE ? Lease.NONE : asOf + lease.toNanos();
    }
}
