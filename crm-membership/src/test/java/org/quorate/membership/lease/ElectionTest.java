package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;
import static org.quorate.membership.lease.Scene.Z;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Timings;
import org.quorate.membership.lease.HeartbeatEffect.StandForElection;

/** Tests how voters find a leader when there is none. */
class ElectionTest {

    private static final LogEnd END = new LogEnd(2, 6);
    private static final Message.SilenceAsk X_SEEKS = new Message.SilenceAsk(7,
            new Owner(X, Incarnation.NONE));

    private final Scene y = Scene.settled(Y).on(new HeartbeatEvent.LogGrew(END));

    /** Lets the voters answer every question, and returns after how many ms this node stood. */
    private List<Long> standsWithin(long ms, LogEnd theirs, NodeName... voters) {
        var times = new ArrayList<Long>();
        for (long passed = 10; passed <= ms; passed += 10) {
            y.forget().passes(10);
            for (var voter : voters) {
                y.sent(voter, Message.SilenceAsk.class)
                        .forEach(ask -> y.hears(voter, new Message.SilenceTell(ask.inquiry(), 0, theirs)));
            }
            if (!y.did(StandForElection.class).isEmpty()) {
                times.add(passed);
            }
        }
        return times;
    }

    @Test
    void theBestCandidateStandsSoonAndThenLessAndLessOften() {
        assertThat(standsWithin(5000, END, Z)).containsExactly(300L, 1650L, 3600L);
    }

    @Test
    void theWaitForALeaderRunsWhileTheLogIsOpened() {
        y.on(new HeartbeatEvent.LogGrew(LogEnd.EMPTY));
        assertThat(standsWithin(400, END, Z)).isEmpty();

        y.on(new HeartbeatEvent.LogGrew(END));

        assertThat(standsWithin(400, END, Z)).containsExactly(100L);
    }

    @Test
    void aLongFailureDetectionDelaysNoElection() {
        y.on(new HeartbeatEvent.StandingsApplied(Scene.timed(6, Timings.from(Duration.ofSeconds(60)))));

        assertThat(standsWithin(500, END, Z)).containsExactly(300L);
    }

    @Test
    void aWorseCandidateStandsLater() {
        assertThat(standsWithin(1000, END, X)).containsExactly(550L);
    }

    @Test
    void afterAnOutageANodeStandsAsSoonAsAMajorityAnswers() {
        assertThat(standsWithin(30_000, END)).isEmpty();

        assertThat(standsWithin(150, END, Z)).hasSize(1);
    }

    @Test
    void aCandidateTellsTheOthersToWaitDuringItsTurn() {
        standsWithin(300, END, Z);

        y.passes(500).hears(X, X_SEEKS).passes(100).hears(X, X_SEEKS);

        assertThat(y.sent(X, Message.SilenceTell.class))
                .extracting(tell -> tell.silentNanos() == Message.SilenceTell.STANDING)
                .containsExactly(true, false);
    }

    @Test
    void aMajorityWaitsForACandidateUntilThatFallsSilent() {
        var ask = y.passes(250).sent(X, Message.SilenceAsk.class).getLast();
        y.hears(X, new Message.SilenceTell(ask.inquiry(), Message.SilenceTell.STANDING, LogEnd.EMPTY));

        assertThat(standsWithin(300, END, Z)).isEmpty();
        assertThat(standsWithin(200, END, Z)).hasSize(1);
    }

    @Test
    void nobodyStandsWhileTheOthersHaveALeader() {
        assertThat(standsWithin(3000, LogEnd.EMPTY, X, Z)).isEmpty();
    }

    @Test
    void aFollowerStandsWhenItsLeaderLooksForALeader() {
        y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.Follows(X, 2))).passesWith(500, X, Z);

        y.hears(X, X_SEEKS);
        assertThat(y.sent(X, Message.SilenceTell.class).getLast().logEnd()).isEqualTo(END);
        var ask = y.sent(Z, Message.SilenceAsk.class).getLast();
        y.hears(Z, new Message.SilenceTell(ask.inquiry(), 0, END)).passes(50);

        assertThat(y.did(StandForElection.class)).containsExactly(new StandForElection(X, 2));
    }

    @Test
    void aLateQuestionOfTheLeaderIsSoonForgotten() {
        y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.Follows(X, 2))).hears(X, X_SEEKS);

        y.passesWith(300, X, Z).forget().passesWith(1000, X, Z);

        assertThat(y.sent(Z, Message.SilenceAsk.class)).isEmpty();
    }

    @Test
    void aVoterThatHearsItsLeaderSupportsNoOtherCandidate() {
        y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.Follows(Z, 2)));

        y.hears(Z, y.twoWay(6)).hears(X, X_SEEKS);
        assertThat(y.sent(X, Message.SilenceTell.class).getLast().logEnd()).isEqualTo(LogEnd.EMPTY);
        y.passes(600).hears(X, X_SEEKS);

        assertThat(y.sent(X, Message.SilenceTell.class).getLast().logEnd()).isEqualTo(END);
    }

    @Test
    void theWinnerOfAnElectionNeitherSeeksALeaderNorSupportsAnother() {
        y.on(new HeartbeatEvent.LeadershipKnown(new Leadership.Elected())).passes(1000).hears(X, X_SEEKS);

        assertThat(y.sent(Z, Message.SilenceAsk.class)).isEmpty();
        assertThat(y.sent(X, Message.SilenceTell.class).getLast().logEnd()).isEqualTo(LogEnd.EMPTY);
    }

    @Test
    void aNodeThatNoMajorityAnswersAsksForItsLeaseOftenUnderAnyFailureDetection() {
        y.on(new HeartbeatEvent.StandingsApplied(Scene.timed(6, Timings.from(Duration.ofSeconds(10)))));

        assertThat(y.forget().passes(1000).sent(Z, Message.Renew.class)).hasSize(10);
    }

    @Test
    void aNewLeaderGetsDToBeHeard() {
        var y = Scene.settled(Y).passes(3000)
                .on(new HeartbeatEvent.LeadershipKnown(new Leadership.Follows(X, 2))).forget();

        assertThat(y.passes(499).sent(Z, Message.SilenceAsk.class)).isEmpty();
        assertThat(y.passes(1).sent(Z, Message.SilenceAsk.class)).hasSize(1);
    }

    @Test
    void aVoterThatCannotWinTakesNoTurn() {
        assertThat(standsWithin(3000, new LogEnd(2, 7), X)).isEmpty();
    }
}
