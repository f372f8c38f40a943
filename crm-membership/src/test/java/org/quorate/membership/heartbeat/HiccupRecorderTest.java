package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Hiccups;
import org.quorate.membership.Incarnation;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.Standing;
import org.quorate.membership.Timings;

class HiccupRecorderTest {

    private static final Timings TIMINGS = Timings.DEFAULT;
    private static final Incarnation MINE = new Incarnation(1);

    private final HiccupRecorder recorder = new HiccupRecorder(0);

    private static long nanos(long ms) {
        return Duration.ofMillis(ms).toNanos();
    }

    private void renewedAt(long ms) {
        recorder.told(
                new MembershipEvent.LeaseHeld(MINE, nanos(ms) + TIMINGS.lease().toNanos(), TIMINGS.lease()),
                TIMINGS, nanos(ms));
    }

    @Test
    void theWorstDelayIsRememberedForADay() {
        renewedAt(0);
        recorder.woke(nanos(100), nanos(650));
        renewedAt(700);
        renewedAt(850);

        assertThat(recorder.hiccups(Hiccups.MEMORY.toNanos()))
                .isEqualTo(new Hiccups(Duration.ofMillis(600), Duration.ofMillis(550)));
        assertThat(recorder.hiccups(Hiccups.MEMORY.plusHours(4).toNanos())).isEqualTo(Hiccups.NONE);
    }

    @Test
    void aHiccupThatCostTheMembershipEndsWhenTheNodeHearsOfThat() {
        renewedAt(0);
        recorder.told(new MembershipEvent.DeclaredLost(MINE), TIMINGS, nanos(900));
        renewedAt(3000);

        assertThat(recorder.hiccups(nanos(3000)).answersLate()).hasMillis(800);
    }

    @Test
    void aStartAndAnOutageAreNoHiccups() {
        recorder.woke(0, nanos(900));
        renewedAt(1000);
        renewedAt(1101 + Hiccups.LONGEST.toMillis());

        assertThat(recorder.hiccups(nanos(9000))).isEqualTo(Hiccups.NONE);
    }

    @Test
    void theRestartOfAVoterThatTheLeaseNeedsIsNoHiccup() {
        renewedAt(0);
        recorder.answered(Standing.UNKNOWN, false);
        renewedAt(2000);

        assertThat(recorder.hiccups(nanos(2000))).isEqualTo(Hiccups.NONE);
    }
}
