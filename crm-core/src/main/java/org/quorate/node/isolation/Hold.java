package org.quorate.node.isolation;

import org.quorate.state.Guard;

/**
 * A resource that may run on this node, and what the node does with it when its lease runs out. Holds outlast
 * incarnations, and through the run folder also daemons. All times are nanoseconds on CLOCK_BOOTTIME.
 *
 * <p>The times of a hold count from its <i>anchor</i>, which is the end of a lease plus most of the isolation
 * budget. Only {@link HoldMachine} changes a hold.
 */
public record Hold(HoldTerms terms, Stage stage, Holder holder) {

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

    /** What the node has done with the resource. */
    public enum Stage {

        /** The node has left it alone. Actions of the cluster may start or stop it meanwhile. */
        RUNNING,
        /** The guardian was asked to pause it. */
        PAUSING,
        /** Its addresses are removed, and its processes are frozen. */
        PAUSED,
        /** It is being thawed, and its addresses are being added. */
        RESUMING,
        /** Its agent stops or demotes it. It is killed if that is late. */
        RELEASING,
        /** It is killed, and its agent removes what killing leaves behind. */
        KILLED,
        /** The release has ended but may have failed, so the watchdog's deadline stays. */
        RELEASED;

        /** Whether a release has begun and not ended. */
        public boolean isReleasing() {
            return this == RELEASING || this == KILLED;
        }

        /** Whether the node has given the resource up. */
        public boolean isEnding() {
            return switch (this) {
                case RUNNING, PAUSING, PAUSED, RESUMING -> false;
                case RELEASING, KILLED, RELEASED -> true;
            };
        }
    }

    /** Which incarnation has the resource, and thus which lease its deadlines count from. */
    public sealed interface Holder {

        Holder CURRENT = new Current();

        /** This incarnation has it. Its anchor is the {@link GuardOrders#base base}, which renewals move. */
        record Current() implements Holder {}

        /** An earlier incarnation had it. The last anchor of that one stays. */
        record HeldOver(long anchor) implements Holder {}

        /**
         * It is held over, and this incarnation has found it and told the log. A takeover may now count from
         * either lease, so the earlier one decides.
         */
        record Reported(long anchor) implements Holder {}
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

    /** The hold of a resource that this incarnation starts or finds. */
    public static Hold taken(HoldTerms terms) {
        return new Hold(terms, Stage.RUNNING, Holder.CURRENT);
    }

    /** The hold of a resource that may be running since before this incarnation. */
    public static Hold leftOver(HoldTerms terms, long anchor) {
        return new Hold(terms, Stage.RUNNING, new Holder.HeldOver(anchor));
    }

    public Guard guard() {
        return terms.guard();
    }

    public Holding holding() {
        return terms.holding();
    }

    public Offsets offsets() {
        return terms.offsets();
    }

    /** Whether an earlier incarnation held it, and the log has not given it back. */
    public boolean isHeldOver() {
        return !(holder instanceof Holder.Current);
    }

    /** Whether the end of this incarnation's lease limits the deadlines. */
    public boolean followsLease() {
        return !(holder instanceof Holder.HeldOver);
    }

    /** Whether the guardian pauses it at its deadline. Otherwise it kills. */
    public boolean isToBePaused() {
        return guard() == Guard.PAUSE && !stage.isEnding();
    }

    /** The offset at which the guardian acts; {@link #NEVER} if it has nothing to do in this stage. */
    public long guardianOffset() {
        return switch (stage) {
            case RUNNING, PAUSING, RESUMING, RELEASING -> offsets().guardian();
            case PAUSED, KILLED, RELEASED -> NEVER;
        };
    }

    public long guardianAt(long base) {
        return at(base, guardianOffset());
    }

    public long killAt(long base) {
        return at(base, offsets().kill());
    }

    public long resetAt(long base) {
        return at(base, offsets().reset());
    }

    /** The time from which the offsets count; {@link #NEVER} if there is neither a base nor a cap. */
    public long anchor(long base) {
        return followsLease() && base != GuardOrders.NO_BASE ? Math.min(cap(), base) : cap();
    }

    /** The latest anchor that renewals can reach; {@link #NEVER} if there is no limit. */
    public long cap() {
        return switch (holder) {
            case Holder.Current _ -> NEVER;
            case Holder.HeldOver(var anchor) -> anchor;
            case Holder.Reported(var anchor) -> anchor;
        };
    }

    /** The time of an offset. */
    public long at(long base, long offset) {
        long anchor = anchor(base);
        return offset == NEVER || anchor == NEVER ? NEVER : anchor + offset;
    }
}
