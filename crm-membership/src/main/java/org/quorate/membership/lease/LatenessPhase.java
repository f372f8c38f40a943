package org.quorate.membership.lease;

import java.time.Duration;
import org.quorate.membership.Hiccups;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;

/** The part of a step that notices that this node has not run, and that leaders do not last. */
final class LatenessPhase {

    private LatenessPhase() {}

    /**
     * Runs first. A node that runs sends a Renew in every period, whether or not anybody answers. So a late
     * one shows a stall, and never a pulled cable.
     */
    static void measure(HeartbeatStep step) {
        long late = step.now - step.renewedAt - step.period();
        long tolerated = step.timings().toleratedDelay().toNanos();
        if (late <= tolerated / 2 || late > Hiccups.LONGEST.toNanos()) {
            return;
        }
        boolean isTooLate = late > tolerated;
        if (isTooLate && hasLeader(step)) {
            step.detector = step.detector
                    .with(step.detector.candidacy().with(unrest(step).stalled(step.now)));
        }
        step.tell(new MembershipEvent.StoodStill(Duration.ofNanos(late),
                isTooLate && unrest(step).lasts(step.now)));
    }

    /** Call before the step takes the new leadership. */
    static void led(HeartbeatStep step, Leadership next) {
        var last = step.detector.leadership();
        boolean takesOffice = last instanceof Leadership.Elected && next instanceof Leadership.Leads;
        if (hasLeader(step) && !next.equals(last) && !takesOffice) {
            boolean wasUnanswered = !(last instanceof Leadership.Follows) && !step.hasContact();
            step.detector = step.detector
                    .with(step.detector.candidacy().with(unrest(step).fell(wasUnanswered, step.now)));
        }
    }

    private static boolean hasLeader(HeartbeatStep step) {
        return !(step.detector.leadership() instanceof Leadership.NoLeader);
    }

    private static Unrest unrest(HeartbeatStep step) {
        return step.detector.candidacy().unrest();
    }
}
