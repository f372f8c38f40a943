package org.quorate.simulation.world;

import java.util.HashSet;
import java.util.Set;
import org.quorate.membership.Incarnation;

/** The latest lease end ever reported to a machine, in true time, and the incarnations that had a lease. */
public final class LongestLease {

    private final Set<Incarnation> holders = new HashSet<>();
    private long until = Long.MIN_VALUE;
    private long confirmedFrom = Long.MIN_VALUE;
    private long confirmedUntil = Long.MIN_VALUE;

    void told(Incarnation holder, long end) {
        holders.add(holder);
        until = Math.max(until, end);
    }

    void confirmed(long start, long end) {
        confirmedFrom = Math.max(confirmedFrom, start);
        confirmedUntil = Math.max(confirmedUntil, end);
    }

    /** The latest start of a lease that {@link #confirmedUntil} counts. */
    public long confirmedFrom() {
        return confirmedFrom;
    }

    /** Leaves out the leases of a sole voter, which say nothing about its peer. */
    public long confirmedUntil() {
        return confirmedUntil;
    }

    /** The holders stay, because what they have sent may still arrive. */
    void forget() {
        confirmedFrom = Long.MIN_VALUE;
        confirmedUntil = Long.MIN_VALUE;
        until = Long.MIN_VALUE;
    }

    public long until() {
        return until;
    }

    public boolean wasHeldBy(Incarnation incarnation) {
        return holders.contains(incarnation);
    }
}
