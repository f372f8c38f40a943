package org.quorate.status;

import org.quorate.status.Assessment.Level;

/**
 * One thing that is wrong with the cluster. Its kind decides all that follows from it.
 *
 * @param text a phrase for the verdict
 * @param asFault the words of {@code status simple} and {@code cluster health}, which say where to look
 */
public record ClusterProblem(Kind kind, String text, String asFault) {

    /** Whether {@code status simple} warns of a problem, and {@code cluster health} fails for it. */
    enum Weight {
        FAULT,
        /** It is over, passes by itself, or was asked for. */
        NO_FAULT
    }

    /** What is wrong, how bad that is, and whether it is a fault. */
    public enum Kind {

        NO_QUORUM(Level.CRITICAL, Weight.FAULT),
        /** The quorum lacks only a daemon that is starting. */
        AWAITS_DAEMON(Level.DEGRADED, Weight.FAULT),
        /** The telling daemon has no quorum yet, and all else that it says may be out of date. */
        RESTARTED(Level.DEGRADED, Weight.FAULT),
        /** A device that the cluster relies on has called a running node off. */
        FENCE_DEVICE_DISPROVED(Level.CRITICAL, Weight.FAULT),
        /** The telling node cannot write its log. */
        LOG_UNWRITABLE(Level.DEGRADED, Weight.FAULT),
        /** No action runs before the last node is upgraded. */
        AWAITS_UPGRADE(Level.CRITICAL, Weight.FAULT),
        /** A {@link Lapse} during which nothing fails over. */
        CRITICAL_LAPSE(Level.CRITICAL, Weight.FAULT),
        /** Any other lapse that needs an operator. */
        LAPSE(Level.DEGRADED, Weight.FAULT),
        /** A node reads the entries that it has missed. */
        CATCHING_UP(Level.DEGRADED, Weight.NO_FAULT),
        /** A voter is no member. */
        NODE_OFFLINE(Level.DEGRADED, Weight.FAULT),
        /** A member is offline because nobody hears it. A lapse tells of that too. */
        NODE_UNHEARD(Level.DEGRADED, Weight.FAULT),
        /** A node is in standby, or a node or the cluster is in maintenance. */
        SET_ASIDE(Level.DEGRADED, Weight.NO_FAULT),
        /** No instance of a service serves. */
        RESOURCE_DOWN(Level.CRITICAL, Weight.FAULT),
        /** It has failed or is stopped, but another instance serves, or no client depends on the cluster. */
        RESOURCE_IMPAIRED(Level.DEGRADED, Weight.FAULT),
        /** It runs nowhere for certain, and may run somewhere. */
        RESOURCE_UNKNOWN(Level.DEGRADED, Weight.FAULT),
        /** It runs or rests as it should, but has failed before, has a warning, or is not watched. */
        RESOURCE_DOUBTFUL(Level.DEGRADED, Weight.NO_FAULT),
        /** It should run, and its stop or demotion has begun. */
        RESOURCE_GOING_DOWN(Level.DEGRADED, Weight.NO_FAULT),
        /** A promotable clone runs, and has no promoted instance. */
        NOT_PROMOTED(Level.CRITICAL, Weight.FAULT),
        /** Its data is in a danger that nobody has chosen. */
        RESOURCE_UNSAFE(Level.DEGRADED, Weight.FAULT),
        /** The loss of one more node would stop a service. */
        EXPOSED(Level.DEGRADED, Weight.FAULT);

        private final Level level;
        private final Weight weight;

        Kind(Level level, Weight weight) {
            this.level = level;
            this.weight = weight;
        }

        public Level level() {
            return level;
        }

        public boolean isFault() {
            return weight == Weight.FAULT;
        }
    }

    ClusterProblem(Kind kind, String text) {
        this(kind, text, text);
    }
}
