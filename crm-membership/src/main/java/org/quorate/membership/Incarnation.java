package org.quorate.membership;

/**
 * One period of a node's membership. A node takes a new incarnation for every life (run) of its daemon, and
 * after it was declared lost. Larger is later; 0 means that the node has never been a member.
 */
public record Incarnation(long value) implements Comparable<Incarnation> {

    public static final Incarnation NONE = new Incarnation(0);

    public Incarnation {
        if (value < 0) {
            throw new IllegalArgumentException("an incarnation must not be negative: " + value);
        }
    }

    @Override
    public int compareTo(Incarnation other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
