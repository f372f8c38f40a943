package org.quorate.state;

import org.quorate.model.Role;

/** The known state of a resource on one incarnation of a node. */
public sealed interface Activity {

    /** The state is unknown until a probe has run. */
    record Unknown() implements Activity {}

    /** The resource is stopped on the node. */
    record Inactive() implements Activity {}

    /** The resource runs on the node in this role. */
    record Active(Role role) implements Activity {}

    /**
     * The operation {@code key} failed. The resource may run, at most in this role, and must be recovered.
     */
    record Failing(Role role, String key) implements Activity {}

    /**
     * The stop failed, so the resource may still run. Only fencing or an operator's cleanup resolves that.
     */
    record StopFailed(Role role) implements Activity {}

    /** Whether the resource may run in this state, as far as the node has reported. */
    default boolean mayRun() {
        return switch (this) {
            case Active _,Failing _,StopFailed _ -> true;
            case Unknown _,Inactive _ -> false;
        };
    }
}
