package org.quorate.policy.cluster;

import org.quorate.cib.Element;

/** Instances of a primitive or a group, on several nodes; its children are the instances. */
public final class Clone extends ScheduledResource {

    /**
     * The limits of a clone.
     *
     * @param max the maximum number of instances in the cluster
     * @param nodeMax the maximum number of instances per node
     * @param min the number of instances that must run before the clone's dependents may start
     * @param promotedMax the maximum number of promoted instances in the cluster
     * @param promotedNodeMax the maximum number of promoted instances per node
     */
    public record Limits(int max, int nodeMax, int min, int promotedMax, int promotedNodeMax) {}

    private final Limits limits;
    private final boolean isInterleaved;
    private final boolean isOrdered;

    public Clone(String id, Element xml, Limits limits, boolean isInterleaved, boolean isOrdered) {
        super(id, id, xml);
        this.limits = limits;
        this.isInterleaved = isInterleaved;
        this.isOrdered = isOrdered;
    }

    public Limits limits() {
        return limits;
    }

    public boolean isInterleaved() {
        return isInterleaved;
    }

    public boolean isOrdered() {
        return isOrdered;
    }

    public boolean isPromotable() {
        return is(Flag.PROMOTABLE);
    }
}
