package org.quorate.agent;

/** Publishes this node's transient attributes to the cluster. Thread-safe. */
@FunctionalInterface
public interface AttributePublisher {

    /** Discards all values, for an executor outside a cluster. */
    AttributePublisher NONE = (_, _) -> {};

    /**
     * Sets an attribute and returns at once. In every incarnation of this node, the value is submitted until
     * the cluster has agreed on it. Setting an unchanged value costs nothing.
     *
     * @param value empty to remove the attribute
     */
    void say(String attribute, String value);
}
