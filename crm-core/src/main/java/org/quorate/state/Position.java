package org.quorate.state;

/**
 * The position of a state in the log.
 *
 * @param index the last entry applied
 * @param relevant the last entry that can change a decision; a transition computed from an older state is
 *     refused
 * @param gracesSince the entry that turned graces on; 0 while the cluster has the terms of earlier releases
 */
public record Position(long index, long relevant, long gracesSince) {

    /** A position in a log without graces. */
    public Position(long index, long relevant) {
        this(index, relevant, 0);
    }

    public Position at(long newIndex) {
        return new Position(newIndex, relevant, gracesSince);
    }

    public Position madeRelevant() {
        return new Position(index, index, gracesSince);
    }
}
