package org.quorate.membership;

/** One incarnation of a node. Resources are owned by incarnations, not by nodes. */
public record Owner(NodeName node, Incarnation incarnation) implements Comparable<Owner> {

    @Override
    public int compareTo(Owner other) {
        int byNode = node.compareTo(other.node);
        return byNode != 0 ? byNode : incarnation.compareTo(other.incarnation);
    }

    @Override
    public String toString() {
        return node + "#" + incarnation;
    }
}
