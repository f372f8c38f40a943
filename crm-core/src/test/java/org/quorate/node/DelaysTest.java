package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Hiccups;
import org.quorate.membership.MembershipEvent;
import org.quorate.state.Command;
import org.quorate.state.Story;

class DelaysTest {

    private static final Duration STALL = Duration.ofMillis(800);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Command RAISE = new Command.StallsReported(n("n1"), STALL, Duration.ofSeconds(4),
            NOON);

    private final Story story = Story.ofMembers(3);
    private long now = Duration.ofDays(30).toNanos();
    private Delays delays = Delays.startedAt(now);

    @Test
    void theSecondLapseWithinAnHourAsksForWhatOutlastsTwiceTheLongerStall() {
        stalls(STALL).losesLease();
        assertThat(report()).isEmpty();

        passes(Duration.ofMinutes(59)).stalls(Duration.ofMillis(300)).losesLease();
        assertThat(report()).contains(RAISE);

        story.apply(RAISE);
        assertThat(report()).isEmpty();
    }

    @Test
    void lapsesThatAreOverAnHourApartAskForNothing() {
        stalls(STALL).losesLease().passes(Duration.ofMinutes(61)).stalls(STALL).losesLease();

        assertThat(report()).isEmpty();
    }

    @Test
    void aPulledCableAsksForNothingAlthoughTheDaemonHasStalledAtAnotherTime() {
        for (int round = 0; round < 3; round++) {
            stalls(Duration.ofMillis(150)).passes(MINUTE).losesLease().passes(MINUTE);
        }

        assertThat(report()).isEmpty();
    }

    @Test
    void aStallThatTheHeartbeatsAndTheLoopReportCountsOnce() {
        stalls(STALL).losesLease();
        delays = delays.lapsed(new Delays.Stall(STALL, now + 1_000_000));
        assertThat(report()).isEmpty();

        passes(MINUTE);
        delays = delays.lapsed(new Delays.Stall(STALL, now));
        assertThat(report()).contains(RAISE);
    }

    @Test
    void withoutALastingDcStallsCountWithoutALeaseAndTheRaiseComesBeforeAnyLoss() {
        for (int round = 0; round < 2; round++) {
            passes(Duration.ofSeconds(1)).hears(new MembershipEvent.StoodStill(STALL, true));
        }
        assertThat(delays.awaitsRaise(story.state(), n("n1"), now)).isTrue();

        passes(Delays.RAISE_FIRST.plusSeconds(1));
        assertThat(delays.awaitsRaise(story.state(), n("n1"), now)).isFalse();
        assertThat(report()).contains(RAISE);
    }

    @Test
    void aDcDoesNotWaitForARaiseThatTheUsersValueRulesOut() {
        story.apply(story.edit(Story.property("failure-detection", "500ms")));

        stalls(STALL).losesLease().stalls(STALL).losesLease();

        assertThat(delays.awaitsRaise(story.state(), n("n1"), now)).isFalse();
        assertThat(report()).isEmpty();
    }

    @Test
    void aCalmWeekIsReportedAndADelayThatDoesNotFitTakesThatBack() {
        story.apply(RAISE);
        sees(Duration.ZERO).passes(Delays.CALM_FOR.minus(MINUTE)).sees(Duration.ofMillis(400));
        assertThat(report()).isEmpty();

        passes(MINUTE);
        assertThat(report()).contains(new Command.CalmReported(n("n1"), i(1), Duration.ofSeconds(2), NOON));
        story.apply(report().orElseThrow());
        assertThat(report()).isEmpty();

        sees(Duration.ofMillis(401));
        assertThat(report()).contains(new Command.CalmReported(n("n1"), i(1), Duration.ZERO, NOON));
    }

    @Test
    void eachHalvingNeedsAWeekOfItsOwn() {
        story.apply(RAISE);
        sees(Duration.ZERO).passes(Delays.CALM_FOR);
        for (var node : story.state().nodes().keySet()) {
            story.apply(new Command.CalmReported(node, i(1), Duration.ofSeconds(2), NOON));
        }

        assertThat(sees(Duration.ZERO).report())
                .contains(new Command.CalmReported(n("n1"), i(1), Duration.ZERO, NOON));
    }

    private DelaysTest passes(Duration time) {
        now += time.toNanos();
        return this;
    }

    private DelaysTest stalls(Duration length) {
        return passes(length).hears(new MembershipEvent.StoodStill(length, false));
    }

    private DelaysTest losesLease() {
        return hears(new MembershipEvent.LeaseEnded(i(1), "no majority"));
    }

    private DelaysTest hears(MembershipEvent event) {
        delays = delays.after(event, story.state(), now);
        return this;
    }

    private DelaysTest sees(Duration worst) {
        delays = delays.seen(worst, Hiccups.MEMORY, story.state(), now);
        return this;
    }

    private Optional<Command> report() {
        return delays.report(story.state(), n("n1"), new Now(NOON, now));
    }
}
