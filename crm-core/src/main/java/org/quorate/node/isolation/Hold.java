package org.quorate.node.isolation;

import org.quorate.state.Guard;

/**
 * A resource that may run on this node, and what the node does with it when its lease runs out. Holds outlast
 * incarnations, and through the run folder also daemons. All times are nanoseconds on CLOCK_BOOTTIME.
 *
 * <p>The times of a hold count from its <i>anchor</i>, which is the end of a lease plus most of the isolation
 * budget. A hold of the current incarnation follows the {@link GuardOrders#base base}, which each renewal
 * moves. A hold of an earlier incarnation keeps its last anchor as a cap, until the log gives the resource
 * back.
 *
 * @param cap the latest anchor; {@link #NEVER} for a hold of the current incarnation
 */
public record Hold(Guard guard, Holding holding, Stage stage, long cap, Follows follows, Offsets offsets) {

    /** A time or an offset that never comes. */
    public static final long NEVER = Long.MAX_VALUE;

    /** What this node may have of the resource that no other node may have. */
    public enum Holding {
        /** Nothing: it is a clone instance that is not promoted. */
        INSTANCE,
        /** The resource itself. */
        START,
        /** The promotion. The instance may run on without it. */
        PROMOTION,
        /** An instance of a globally unique clone, and its promotion. */
        PROMOTED_INSTANCE
    }

    /**
     * The legal changes are RUNNING to PAUSING to PAUSED to RESUMING to RUNNING; RESUMING to PAUSING; and any
     * of these to RELEASING, then KILLED if the stop was late, then RELEASED.
     */
    public enum Stage {

        RUNNING, PAUSING, PAUSED, RESUMING, RELEASING, KILLED, RELEASED;

        /** Whether the node has given the resource up. */
        public boolean isEnding() {
            return compareTo(RELEASING) >= 0;
        }
    }

    /** Whether renewals of the lease move the anchor, up to the cap. */
    public enum Follows {
        LEASE, NOTHING
    }

    /**
     * The deadlines, relative to the anchor. Each may be negative, or {@link #NEVER}.
     *
     * @param release the daemon has the resource paused, or begins to stop it
     * @param kill the daemon has it killed if it has not stopped
     * @param guardian the guardian has paused or killed it without being asked
     * @param reset the watchdog has reset the machine, if the resource has outlasted the killing
     */
    public record Offsets(long release, long kill, long guardian, long reset) {

        public static final Offsets NONE = new Offsets(NEVER, NEVER, NEVER, NEVER);
    }

    /** Whether an earlier incarnation held it, and the log has not given it back. */
    public boolean isHeldOver() {
        return cap != NEVER;
    }

    /** Whether the guardian pauses it at its deadline. Otherwise it kills. */
    public boolean isToBePaused() {
        return guard == Guard.PAUSE && stage.compareTo(Stage.RESUMING) <= 0;
    }

    /** The offset at which the guardian acts; {@link #NEVER} if it has nothing to do in this stage. */
    public long guardianOffset() {
        return switch (stage) {
            case RUNNING, PAUSING, RESUMING, RELEASING -> offsets.guardian();
            case PAUSED, KILLED, RELEASED -> NEVER;
        };
    }

    public long guardianAt(long base) {
        return at(base, guardianOffset());
    }

    public long killAt(long base) {
        return at(base, offsets.kill());
    }

    public long resetAt(long base) {
        return at(base, offsets.reset());
    }

    /** The time from which the offsets count; {@link #NEVER} if there is neither a base nor a cap. */
    public long anchor(long base) {
        return follows == Follows.LEASE && base != GuardOrders.NO_BASE ? Math.min(cap, base) : cap;
    }

    /** The time of an offset. */
    public long at(long base, long offset) {
        long anchor = anchor(base);
        return offset == NEVER || anchor == NEVER ? NEVER : anchor + offset;
    }

    public Hold in(Stage changed) {
        return new Hold(guard, holding, changed, cap, follows, offsets);
    }

    public Hold anchored(long changedCap, Follows changed) {
        return new Hold(guard, holding, stage, changedCap, changed, offsets);
    }
}
