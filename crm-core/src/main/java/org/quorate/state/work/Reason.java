package org.quorate.state.work;

import java.util.Map;
import org.quorate.model.text.TextMap;

/**
 * The reason for a decision: a kind and its facts, such as {@code node}, {@code resource}, {@code constraint}
 * or {@code failure}. Explanations are generated only from these.
 */
public record Reason(Kind kind, Map<String, String> facts) {

    /** The facts are sorted by name. */
    public Reason {
        facts = TextMap.sorted(facts);
    }

    /** A reason with facts as name, value, name, value, ... */
    public static Reason of(Kind kind, String... namesAndValues) {
        return new Reason(kind, TextMap.of(namesAndValues));
    }

    /** The kinds of reasons. The package {@code decision} turns them into text. */
    public enum Kind {
        /** The resource should run and runs nowhere. */
        NOT_RUNNING,
        /** An operation failed: facts {@code operation}, {@code exit}, {@code why}. */
        FAILED,
        /** The resource's node is lost. */
        NODE_LOST,
        /** The node is in standby or shutting down. */
        NODE_STANDBY, NODE_LEAVING,
        /** The administrator wants the resource stopped (target-role). */
        TARGET_ROLE,
        /** The administrator moved the resource; fact {@code to}. */
        MOVE,
        /** A location, colocation or order constraint; fact {@code constraint}. */
        LOCATION, COLOCATION, ORDER,
        /** The resource follows its group. */
        GROUP,
        /** Another node scores higher, despite stickiness. */
        BETTER_NODE,
        /** No node may run the resource. */
        NO_NODE,
        /** The resource's state on this node is not known yet. */
        UNKNOWN_STATE,
        /** The resource runs on more nodes than it may. */
        TOO_MANY,
        /** The resource or one of its operations is no longer configured. */
        REMOVED,
        /** The resource runs and needs a recurring monitor. */
        WATCH,
        /** Stickiness keeps the resource on its node. */
        STICKINESS,
        /** The definition changed, so the resource must restart. */
        CHANGED,
        /** The administrator asked for a restart. */
        RESTART,
        /** The resource failed too often on this node (migration-threshold). */
        THRESHOLD,
        /** Fencing must come first, or there is no device for it. */
        FENCING,
        /** The cluster or the resource is in maintenance or unmanaged. */
        UNMANAGED,
        /** A failed stop blocks the resource. */
        BLOCKED,
        /** A possible owner may still run the resource. */
        POSSIBLE_OWNER,
        /**
         * NODE_FREE: the node can run the resource. NODE_ABSENT: the node left, was fenced or never joined.
         */
        NODE_FREE, NODE_ABSENT,
        /** Resources run only where a location allows it (symmetric-cluster=false). */
        ASYMMETRIC,
        /** The node's health attributes ({@code node-health-strategy}). */
        HEALTH,
        /** A ticket that is not granted, or on standby; fact {@code ticket}. */
        TICKET,
        /** The node lacks capacity (utilization); fact {@code attribute}. */
        CAPACITY,
        /** The resource is locked to a node that was shut down (shutdown-lock); fact {@code to}. */
        SHUTDOWN_LOCK,
        /** The resource is limited to the nodes with resource-discovery=exclusive. */
        DISCOVERY,
        /** Enough instances of the clone or bundle run there, or in the cluster; fact {@code limit}. */
        INSTANCE_LIMIT,
        /** The promotion score that its agent set on the node. */
        PROMOTION_SCORE,
        /** The resource runs in a guest or a container; fact {@code container}. */
        CONTAINER,
        /** The {@code node} {@code lacks} transactions of a {@code holder}, or a position is unknown. */
        DATA_LOSS,
        /** The resource's role must change. */
        ROLE
    }
}
