package org.quorate.decision.situation;

/** Whether a node may be given resources, and if not, why. */
public enum Availability {

    AVAILABLE, STANDBY,
    /** Its resources are left alone. */
    MAINTENANCE,
    /** It is shutting down cleanly. */
    LEAVING,
    /** It is a member, but must be fenced because the state of its resources is uncertain. */
    TO_BE_FENCED, LEFT, LOST, FENCED, NEVER_JOINED;

    /** Whether agents can be run there. */
    public boolean isMember() {
        return switch (this) {
            case AVAILABLE, STANDBY, MAINTENANCE, LEAVING, TO_BE_FENCED -> true;
            case LEFT, LOST, FENCED, NEVER_JOINED -> false;
        };
    }

    /** Whether actions other than probes may be scheduled on it. */
    public boolean isManaged() {
        return switch (this) {
            case AVAILABLE, STANDBY, LEAVING -> true;
            case MAINTENANCE, TO_BE_FENCED, LEFT, LOST, FENCED, NEVER_JOINED -> false;
        };
    }
}
