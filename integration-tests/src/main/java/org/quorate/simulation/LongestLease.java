package org.quorate.simulation;

/** The latest lease end ever reported to a machine, in true time. */
final class LongestLease {

    private long until = Long.MIN_VALUE;

    void told(long end) {
        until = Math.max(until, end);
    }

    void forget() {
        until = Long.MIN_VALUE;
    }

    long until() {
        return until;
    }
}
