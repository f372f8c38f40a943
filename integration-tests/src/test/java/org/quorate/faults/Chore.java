package org.quorate.faults;

import java.time.Duration;
import java.util.Locale;

/**
 * What the operator does during a round.
 *
 * @param target a resource for a move, a deletion or a grace, and otherwise a node
 * @param at from the beginning of the storm
 * @param ctrlC when the first {@code crm} command is interrupted, to be typed again; zero for never
 */
record Chore(Kind kind, String target, Duration at, Duration ctrlC) {

    enum Kind {

        NOTHING, MOVE, STANDBY, MAINTENANCE, RESTART, DELETE, ROTATE_KEYS, JOIN, UPGRADE,
        /** Only a {@link Lie} has this. */
        CHANGE_GRACE;

        /** Whether it leaves the cluster fit for another round. */
        boolean canBeRepeated() {
            return this != DELETE && this != JOIN;
        }
    }

    /** The machine that joins as an arbiter: the lab's client. */
    static final String NEWCOMER = "client";

    Chore(Kind kind, String target, Duration at) {
        this(kind, target, at, Duration.ZERO);
    }

    boolean restarts(String node) {
        return kind == Kind.UPGRADE || is(Kind.RESTART, node);
    }

    boolean is(Kind wanted, String whom) {
        return kind == wanted && target.equals(whom);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + switch (kind) {
            case MOVE, STANDBY, MAINTENANCE, RESTART, DELETE, CHANGE_GRACE -> " " + target;
            case NOTHING, ROTATE_KEYS, JOIN, UPGRADE -> "";
        } + (ctrlC.isZero() ? "" : ", with Ctrl-C");
    }
}
