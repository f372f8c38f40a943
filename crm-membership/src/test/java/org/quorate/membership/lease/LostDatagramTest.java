package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.Scene.ONE;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;
import static org.quorate.membership.lease.Scene.Z;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.Standing;
import org.quorate.membership.Timings;

/** When a node sends its next Renew. */
class LostDatagramTest {

    /** The chance that a Renew and its answer arrive, if a tenth of the datagrams is lost. */
    private static final double THERE_AND_BACK = 0.9 * 0.9;

    /** It has just sent a Renew, which y has confirmed. */
    private final Scene x = Scene.settled(X).passes(100);
    private final long confirmedAt = x.nowMs;

    LostDatagramTest() {
        x.hears(Y, x.member(confirmedAt)).forget();
    }

    private List<Long> renewalsMs() {
        return x.sent(Y, Message.Renew.class).stream().map(renew -> renew.sentAt() / 1_000_000 - confirmedAt)
                .toList();
    }

    @Test
    void anUnansweredRenewIsRepeatedEightTimesWithinTheLease() {
        x.passes(299);

        assertThat(renewalsMs()).containsExactly(100L, 125L, 150L, 175L, 200L, 225L, 250L, 275L);
        assertThat(x.holdsLease()).isTrue();
    }

    @Test
    void aLongerLeaseHasRoomForMoreTries() {
        x.on(new HeartbeatEvent.StandingsApplied(Scene.timed(7, Timings.from(Duration.ofSeconds(1)))));

        x.forget().passes(599);

        assertThat(renewalsMs()).hasSize(16);
    }

    @Test
    void theNextRenewFollowsAPeriodAfterTheOneThatAMajorityHasAnswered() {
        x.passes(126).hears(Y, x.member(confirmedAt + 125)).passes(100);

        assertThat(renewalsMs()).containsExactly(100L, 125L, 225L);
    }

    @Test
    void aVoterThatGrantsNoLeaseEndsNoRepetition() {
        x.passes(100).hears(Z, Scene.answer(ONE, x.nowMs, Standing.UNKNOWN, 0)).passes(25);

        assertThat(renewalsMs()).containsExactly(100L, 125L);
    }

    @Test
    void afterDWithoutAMajorityItAsksOnceAPeriod() {
        x.passes(500).forget().passes(300);

        assertThat(renewalsMs()).containsExactly(600L, 700L, 800L);
    }

    /** An idle voter of release 6f8bfb2c reads its datagrams only once a period. */
    @Test
    void answersThatComeAPeriodLateKeepTheLease() {
        for (int period = 0; period < 20; period++) {
            long before = x.nanos();
            x.passes(100).sent(Y, Message.Renew.class).stream()
                    .filter(renew -> renew.sentAt() >= before && renew.sentAt() < x.nanos())
                    .forEach(renew -> x.hears(Y, x.member(renew.sentAt() / 1_000_000)));
        }

        assertThat(x.told(MembershipEvent.LeaseEnded.class)).isEmpty();
    }

    @Test
    void anotherNodesRenewBringsItsOwnForwardByHalfAPeriodAtMost() {
        x.passes(49).hears(Y, x.twoWay(6)).passes(1).hears(Y, x.twoWay(6));

        assertThat(renewalsMs()).containsExactly(50L);
    }

    /** Two nodes of a minority would otherwise answer each other's Renew with a Renew, for ever. */
    @ParameterizedTest
    @ValueSource(longs = {500, 2000})
    void aNodeWithoutAMajorityIsNotHurriedByAnother(long detectionMs) {
        var timings = Timings.from(Duration.ofMillis(detectionMs));
        x.on(new HeartbeatEvent.StandingsApplied(Scene.timed(7, timings))).passes(detectionMs * 4 / 5)
                .hears(Y, x.twoWay(7)).forget();

        x.hears(Y, x.twoWay(7));

        assertThat(renewalsMs()).isEmpty();
    }

    /** Without repetitions the lease would end about a hundred times. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theLeaseOutlastsFiveMinutesOfTenPercentLossWithOneVoterDown(long seed) {
        var random = new Random(seed);

        while (x.nowMs < confirmedAt + Duration.ofMinutes(5).toMillis()) {
            for (var renew : x.forget().passes(25).sent(Y, Message.Renew.class)) {
                if (random.nextDouble() < THERE_AND_BACK) {
                    x.hears(Y, x.member(renew.sentAt() / 1_000_000));
                }
            }
            assertThat(x.told(MembershipEvent.LeaseEnded.class)).as("at %d ms", x.nowMs).isEmpty();
        }
    }
}
