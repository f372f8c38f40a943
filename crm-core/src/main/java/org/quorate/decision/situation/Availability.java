package org.quorate.decision.situation;

/** Whether a node may be given resources, and if not, why. */
public enum Availability {

    AVAILABLE, STANDBY,
    /** The node's resources are left alone. */
    MAINTENANCE,
    /** The node is shutting down cleanly. */
    LEAVING,
    /** The node is a member, but must be fenced because the state of its resources is uncertain. */
    TO_BE_FENCED, LEFT, LOST, FENCED, NEVER_JOINED;

    /** Whether the node can run agents. */
    public boolean isMember() {
        return switch (this) {
            case AVAILABLE, STANDBY, MAINTENANCE, LEAVING, TO_BE_FENCED -> true;
            case LEFT, LOST, FENCED, NEVER_JOINED -> false;
        };
    }

    /** Whether actions other than probes may be scheduled on the node. */
    public boolean isManaged() {
        return switch (this) {
            case AVAILABLE, STANDBY, LEAVING -> true;
            case MAINTENANCE, TO_BE_FENCED, LEFT, LOST, FENCED, NEVER_JOINED -> false;
        };
    }
}
