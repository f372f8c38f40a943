package org.quorate.node.isolation;

import java.util.Optional;
import org.quorate.node.isolation.Hold.Holder;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.state.Guard;

/**
 * Every change of a {@link Hold}. docs/design/terms.md shows this function as a table.
 *
 * <p>An answer that a later order has overtaken changes nothing. An input that cannot occur is refused.
 */
public final class HoldMachine {

    private HoldMachine() {}

    /** What can happen to a hold. */
    public sealed interface Input {}

    /** The log lets this incarnation have the resource on these terms. That gives back what is held over. */
    public record Granted(HoldTerms terms) implements Input {}

    /** The inputs that carry no data. */
    public enum Event implements Input {
        /** The hold's time may have come. */
        TIME_PASSED,
        /** This incarnation has a lease. */
        LEASE_HELD,
        /** The guardian has acted at its deadline, before the daemon did. */
        CLOSED,
        /** The pause has ended. */
        PAUSED,
        /** The pause was not certain, so the guardian has killed the resource. */
        NOT_PAUSED,
        /** The resume has ended. */
        RESUMED,
        /** The resume has failed. */
        NOT_RESUMED,
        /**
         * The stop begins: after {@link Effect.GiveUp}, in a shutdown, or because the resource is deleted.
         */
        RELEASE,
        /** The stop was late, and the guardian has killed the resource. */
        KILLED,
        /** The last call of the release has ended, well or not. */
        RELEASED,
        /** This incarnation has found the resource, and tells the log. */
        FOUND,
        /** A probe of this incarnation has found nothing. */
        FOUND_STOPPED,
        /** The log knows that nothing is left to hold here. */
        ENDED,
        /**
         * The log will never give it back, as after it has adopted a claim elsewhere or this node's fencing.
         */
        GIVEN_AWAY,
        /** The same, while the resource is unmanaged or in maintenance. */
        GIVEN_AWAY_IN_MAINTENANCE,
        /** The node was declared lost, or has given up something that the log believes to run. */
        INCARNATION_ENDED,
        /** A new daemon has read the hold from the run folder. */
        INHERITED,
        /** The same, and the folder has the record of a pause. */
        INHERITED_WITH_A_PAUSE
    }

    /** What the node has to do after a change. */
    public sealed interface Effect {

        Effect NOTHING = new Nothing();

        record Nothing() implements Effect {}

        record Pause() implements Effect {}

        record Resume() implements Effect {}

        /**
         * End the incarnation if the log believes that it runs the resource. Then comes {@link
         * Event#RELEASE}.
         */
        record GiveUp(String why) implements Effect {}

        /** Stop it in a {@link ReleaseChain}, which kills it at that time on CLOCK_BOOTTIME. */
        record Stop(long killAt) implements Effect {}
    }

    /**
     * The time, and how the node stands.
     *
     * @param base the anchor that the lease gives; see {@link GuardOrders#base}
     */
    public record Moment(long bootNanos, long base, IsolationTimes times, boolean holdsLease,
            boolean isShuttingDown) {}

    /** The result of an input. Its hold is empty if the node holds nothing any more. */
    public record Next(Optional<Hold> hold, Effect effect) {

        private static final Next GONE = new Next(Optional.empty(), Effect.NOTHING);

        private Next and(Effect wanted) {
            return new Next(hold, wanted);
        }

        private Next givenUp(String why) {
            return and(new Effect.GiveUp(why));
        }
    }

    /**
     * What the input makes of the hold.
     *
     * @throws IllegalStateException if the input cannot occur for this hold
     */
    public static Next next(Hold hold, Input input, Moment now) {
        if (!isLegal(hold, input)) {
            throw new IllegalStateException(input + " cannot happen to " + hold);
        }
        var stage = hold.stage();
        var same = is(hold);
        return switch (input) {
            case Granted(var terms) ->
                is(new Hold(terms, stage == Stage.RELEASED ? Stage.RUNNING : stage, Holder.CURRENT));
            case Event.TIME_PASSED -> isDue(hold, now) ? takenDown(hold, "no lease is held") : same;
            case Event.LEASE_HELD -> resumed(hold);
            case Event.CLOSED -> closed(hold);
            case Event.PAUSED -> answer(hold, Stage.PAUSING, in(hold, Stage.PAUSED));
            case Event.NOT_PAUSED ->
                answer(hold, Stage.PAUSING, in(hold, Stage.PAUSED).givenUp("the pause was not certain"));
            case Event.RESUMED -> answer(hold, Stage.RESUMING, in(hold, Stage.RUNNING));
            case Event.NOT_RESUMED ->
                answer(hold, Stage.RESUMING, in(hold, Stage.RUNNING).givenUp("it could not be resumed"));
            case Event.RELEASE -> releasing(hold, now);
            case Event.KILLED -> answer(hold, Stage.RELEASING, in(hold, Stage.KILLED));
            case Event.RELEASED -> stage.isEnding() ? released(hold, now) : same;
            case Event.FOUND -> is(under(hold, new Holder.Reported(hold.cap())));
            case Event.FOUND_STOPPED -> foundStopped(hold);
            case Event.ENDED -> Next.GONE;
            case Event.GIVEN_AWAY -> givenAway(hold);
            // Maintenance protects a service that runs. A frozen one serves nobody, and must never wake.
            case Event.GIVEN_AWAY_IN_MAINTENANCE -> stage == Stage.PAUSED ? givenAway(hold) : same;
            case Event.INCARNATION_ENDED -> is(heldOver(hold, now));
            case Event.INHERITED -> inherited(ofLastDaemon(hold, now), now);
            case Event.INHERITED_WITH_A_PAUSE -> inheritedWithAPause(ofLastDaemon(hold, now), now);
        };
    }

    private static boolean isLegal(Hold hold, Input input) {
        return switch (input) {
            case Granted _ -> !hold.isHeldOver() || hold.stage() != Stage.KILLED;
            case Event.RELEASE -> !hold.stage().isEnding();
            case Event.FOUND, Event.GIVEN_AWAY, Event.GIVEN_AWAY_IN_MAINTENANCE -> hold.isHeldOver();
            default -> true;
        };
    }

    /** No takeover waits for a resource without a deadline, so it is not stopped while a lease is held. */
    private static boolean isDue(Hold hold, Moment now) {
        return now.times().dueAt(hold, now.base()) <= now.bootNanos()
                && (hold.guard().hasDeadline() || hold.stage() == Stage.PAUSED || !now.holdsLease());
    }

    /** A pause comes first where the terms allow one. It is due again after {@code quorum-grace}. */
    private static Next takenDown(Hold hold, String why) {
        return hold.isToBePaused() && hold.stage() != Stage.PAUSED ? pausing(hold) : is(hold).givenUp(why);
    }

    private static Next pausing(Hold hold) {
        return in(hold, Stage.PAUSING).and(new Effect.Pause());
    }

    /** What is held over waits until the log gives it back, because another node may have run it since. */
    private static Next resumed(Hold hold) {
        return hold.stage() == Stage.PAUSED && !hold.isHeldOver()
                ? in(hold, Stage.RESUMING).and(new Effect.Resume())
                : is(hold);
    }

    /** The daemon follows suit. The answer to its pause tells whether the resource has survived. */
    private static Next closed(Hold hold) {
        return switch (hold.stage()) {
            case RUNNING, RESUMING -> takenDown(hold, "the guardian has taken it down");
            case PAUSING, PAUSED, RELEASING, KILLED, RELEASED -> is(hold);
        };
    }

    /** What is paused is killed without a thaw. Its stop can then take its time. */
    private static Next releasing(Hold hold, Moment now) {
        return hold.stage() == Stage.PAUSED
                ? in(hold, Stage.KILLED).and(new Effect.Stop(Hold.NEVER))
                : in(hold, Stage.RELEASING).and(new Effect.Stop(hold.killAt(now.base())));
    }

    private static Next released(Hold hold, Moment now) {
        if (!hold.isHeldOver()) {
            // It was given back during its stop. The log decides whether it gets a new hold.
            return Next.GONE;
        }
        if (hold.guard() == Guard.WATCHDOG) {
            return in(hold, Stage.RELEASED);
        }
        boolean runsOnDemoted = hold.holding() == Hold.Holding.PROMOTION && !now.isShuttingDown();
        return runsOnDemoted ? is(Hold.leftOver(HoldTerms.SHARED, hold.cap())) : Next.GONE;
    }

    /** The node takes its own word for it, because a refresh can erase that before the log shows it here. */
    private static Next foundStopped(Hold hold) {
        return hold.isHeldOver() && !hold.stage().isReleasing() ? Next.GONE : is(hold);
    }

    /** A pause or resume that is under way ends first. The input is then repeated. */
    private static Next givenAway(Hold hold) {
        if (hold.holding() == Hold.Holding.INSTANCE || hold.guard() == Guard.UNMANAGED) {
            return is(hold);
        }
        return switch (hold.stage()) {
            case RUNNING, PAUSED -> is(hold).givenUp("the cluster has given them to another node");
            case PAUSING, RESUMING, RELEASING, KILLED, RELEASED -> is(hold);
        };
    }

    /**
     * The lease ends now at the latest, and no later one moves a deadline. What has none gets its
     * {@code quorum-grace} from the newest lease.
     */
    private static Hold heldOver(Hold hold, Moment now) {
        long base = Math.min(now.base(), now.times().base(now.bootNanos()));
        long anchor = hold.anchor(base);
        return under(hold, new Holder.HeldOver(hold.guard().hasDeadline() ? anchor : Math.max(anchor, base)));
    }

    private static Hold ofLastDaemon(Hold written, Moment now) {
        long anchor = written.anchor(now.base());
        return under(written, new Holder.HeldOver(anchor == Hold.NEVER ? now.bootNanos() : anchor));
    }

    /**
     * What the last daemon had begun has died with it. What the guardian has killed is left to the probes.
     */
    private static Next inherited(Hold hold, Moment now) {
        boolean mayRun = switch (hold.stage()) {
            case RUNNING, PAUSING, RESUMING, RELEASING -> !isEnforced(hold, now);
            case PAUSED, KILLED, RELEASED -> false;
        };
        if (mayRun) {
            return in(hold, Stage.RUNNING);
        }
        return hold.guard() == Guard.WATCHDOG ? in(hold, Stage.RELEASED) : Next.GONE;
    }

    /** A pause or resume may be half done, so the resource is paused again unless that is certain. */
    private static Next inheritedWithAPause(Hold hold, Moment now) {
        if (hold.stage().isEnding()) {
            return inherited(hold, now);
        }
        return hold.stage() == Stage.PAUSED || isEnforced(hold, now) ? in(hold, Stage.PAUSED) : pausing(hold);
    }

    private static boolean isEnforced(Hold hold, Moment now) {
        return hold.guardianAt(now.base()) <= now.bootNanos();
    }

    private static Next answer(Hold hold, Stage awaitedIn, Next then) {
        return hold.stage() == awaitedIn ? then : is(hold);
    }

    private static Hold under(Hold hold, Holder holder) {
        return new Hold(hold.terms(), hold.stage(), holder);
    }

    private static Next in(Hold hold, Stage stage) {
        return is(new Hold(hold.terms(), stage, hold.holder()));
    }

    private static Next is(Hold hold) {
        return new Next(Optional.of(hold), Effect.NOTHING);
    }
}
