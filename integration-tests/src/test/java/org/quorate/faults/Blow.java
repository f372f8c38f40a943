package org.quorate.faults;

import java.time.Duration;
import java.util.Locale;

/**
 * One fault of a round.
 *
 * @param amount the percentage of a loss, the milliseconds of each half of a flap, or a clock's minutes
 * @param at from the beginning of the storm
 */
record Blow(Kind kind, String node, int amount, Duration at, Duration length) {

    enum Kind {

        // The network.
        BLACKOUT, SILENCE, PULLED_CABLE, DEAF, MUTE, LINK_CUT, TCP_CUT, LARGE_PACKETS_CUT, LOSS, FLAPPING,
        // Processes.
        DAEMON_STALLED, DAEMON_KILLED, GUARDIAN_STALLED, GUARDIAN_KILLED, BOTH_KILLED,
        // The machine.
        POWER_LOSS, RESTORED, CLOCK_STEP, DISK_FULL, DISK_READ_ONLY,
        /** The first of two links fails for all nodes. {@link Variation} draws it. */
        FIRST_NETWORK_LOST,
        // The witness, for one node or for both.
        WITNESS_LOST, WITNESS_DEAD,
        // Only a Lie has these.
        COPIED, NO_PROCESSES, NO_DESCRIPTORS, RUN_FULL;

        boolean isDrawn() {
            return this != FIRST_NETWORK_LOST && compareTo(COPIED) < 0;
        }

        boolean hitsWitness() {
            return this == WITNESS_LOST || this == WITNESS_DEAD;
        }

        boolean hitsDaemon() {
            return this == DAEMON_STALLED || this == DAEMON_KILLED || this == BOTH_KILLED;
        }

        boolean hitsGuardian() {
            return this == GUARDIAN_STALLED || this == GUARDIAN_KILLED || this == BOTH_KILLED;
        }

        boolean cutsPower() {
            return this == POWER_LOSS || this == RESTORED;
        }

        boolean endsDaemon() {
            return this == DAEMON_KILLED || this == BOTH_KILLED || cutsPower();
        }

        /** The others need a data folder or a library that only a new cluster can be given. */
        boolean reachesVirtualMachines() {
            return !hitsDisk() && this != RESTORED && this != CLOCK_STEP;
        }

        boolean hitsDisk() {
            return this == DISK_FULL || this == DISK_READ_ONLY;
        }
    }

    /**
     * Whether a round may have both. A node whose daemon and guardian both cannot act has nothing left that
     * could stop a service.
     */
    boolean goesWith(Blow other) {
        if (kind == Kind.RESTORED && other.kind == kind) {
            return false;
        }
        return !node.equals(other.node) || (kind != other.kind && !excludes(other) && !other.excludes(this));
    }

    private boolean excludes(Blow other) {
        return (kind.hitsDaemon() && other.kind.hitsGuardian())
                || (kind == Kind.FLAPPING && other.kind == Kind.SILENCE)
                || (kind.cutsPower() && other.kind.cutsPower());
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ') + switch (kind) {
            case BLACKOUT, FIRST_NETWORK_LOST, WITNESS_DEAD -> "";
            case LOSS -> " of " + amount + " % at " + node;
            case FLAPPING -> " every " + amount + " ms at " + node;
            case CLOCK_STEP -> " of " + amount + " min at " + node;
            default -> " at " + node;
        };
    }
}
