package org.quorate.witness;

import java.time.Duration;
import org.quorate.membership.NodeName;
import org.quorate.state.WitnessTerms;

/**
 * A node's own side of its submission. It begins before the log has the terms, ends after the log has the
 * withdrawal, and outlives the daemon. Times are nanoseconds on CLOCK_BOOTTIME.
 *
 * @param number the last report that the node has proposed
 * @param since when it began; an earlier lease may be one that a sole voter gave itself
 * @param renewedAt when the node asked for its last lease
 * @param cleanAt when its last clean read began
 * @param memberAt the last log index that it has applied as a member
 * @param isCondemned whether it has read a poison pill that binds it
 */
public record Duty(WitnessTerms terms, long number, long since, long renewedAt, long cleanAt, long memberAt,
        Duration window, boolean isCondemned) {

    /** A time from which every wait has ended. */
    public static final long LONG_AGO = -Duration.ofDays(1).toNanos();

    static Duty begin(WitnessTerms terms, WitnessInputs inputs, long now) {
        return new Duty(terms, inputs.standing().number(), now, LONG_AGO, LONG_AGO, inputs.index(),
                Duration.ZERO, false);
    }

    /** When the watchdog must have reset the machine. */
    public long resetBy() {
        return isCondemned
                ? since
                : Math.max(renewedAt + terms.patience().plus(window).toNanos(),
                        cleanAt + terms.timeout().toNanos()) + terms.resetTakes().toNanos();
    }

    /**
     * A new daemon's state can be older than this duty. And a report that is under way may have ended the
     * window already.
     */
    Duty following(WitnessInputs inputs, long askedAt) {
        boolean isCurrent = inputs.index() >= memberAt && inputs.standing().number() >= number;
        return new Duty(terms, number, since, askedAt >= since ? Math.max(renewedAt, askedAt) : renewedAt,
                cleanAt,
                inputs.isMember() ? Math.max(memberAt, inputs.index()) : memberAt,
                isCurrent ? inputs.standing().window() : window, isCondemned);
    }

    Duty after(WitnessReading reading, NodeName self, long began) {
        var own = reading.of(self, terms);
        boolean isBound = isCondemned || own.stream().anyMatch(box -> box.mail().binds(terms, memberAt));
        return new Duty(terms, number, since, renewedAt,
                !isBound && own.size() >= terms.needed() ? began : cleanAt, memberAt, window, isBound);
    }

    boolean hasReadCleanlyAt(long began) {
        return !isCondemned && cleanAt == began;
    }

    Duty proposing(long report) {
        return new Duty(terms, report, since, renewedAt, cleanAt, memberAt, Duration.ZERO, isCondemned);
    }

    /** Whether the log has no terms of this node, and no report with terms can still reach it. */
    boolean isReleasedBy(WitnessInputs inputs) {
        return !isCondemned && !inputs.standing().hasSubmitted()
                && (inputs.standing().number() >= number || inputs.hasLeft());
    }
}
