package org.quorate.membership;

import java.util.Comparator;

/**
 * One replica of the log.
 *
 * @param number 1 at set-up; incremented each time the node returns as a new voter
 * @param address where it receives log traffic
 */
public record LogPeer(NodeName node, int number, HostPort address) implements Comparable<LogPeer> {

    private static final Comparator<LogPeer> ORDER = Comparator.comparing(LogPeer::node)
            .thenComparingInt(LogPeer::number);

    /** Compares node and number only, because a new address always gets a new number. */
    @Override
    public int compareTo(LogPeer other) {
        return ORDER.compare(this, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LogPeer peer && compareTo(peer) == 0;
    }

    @Override
    public int hashCode() {
        return 31 * node.hashCode() + number;
    }

    @Override
    public String toString() {
        return node + "/" + number;
    }
}
