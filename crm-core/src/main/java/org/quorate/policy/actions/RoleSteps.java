package org.quorate.policy.actions;

import org.quorate.model.Role;
import org.quorate.policy.cluster.Task;

/** The steps from one role to another. For example, a promoted resource is demoted before it is stopped. */
final class RoleSteps {

    /** No task is needed, because started and unpromoted are the same state to an agent. */
    static final String NOTHING = "";

    private RoleSteps() {}

    /** The next role on the path from one role to the other. */
    static Role after(Role from, Role to) {
        return switch (task(from, to)) {
            case Task.START -> to == Role.STARTED ? Role.STARTED : Role.UNPROMOTED;
            case Task.PROMOTE -> Role.PROMOTED;
            case Task.DEMOTE, NOTHING -> Role.UNPROMOTED;
            default -> Role.STOPPED;
        };
    }

    /** The task for the first step between two different roles. */
    static String task(Role from, Role to) {
        return switch (from) {
            case STOPPED -> Task.START;
            case STARTED -> switch (to) {
                case PROMOTED -> Task.PROMOTE;
                case UNPROMOTED -> NOTHING;
                case STOPPED, STARTED -> Task.STOP;
            };
            case UNPROMOTED -> to == Role.PROMOTED ? Task.PROMOTE : Task.STOP;
            case PROMOTED -> Task.DEMOTE;
        };
    }
}
