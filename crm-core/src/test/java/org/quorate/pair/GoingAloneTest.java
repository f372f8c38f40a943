package org.quorate.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.Leadership;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.VoterChange;
import org.quorate.state.Warrant;

/** Going on alone after failed shots, without a shot, or on the operator's word. */
class GoingAloneTest extends PairFixture {

    private void leave() {
        story.apply(new Command.NodeLeaving(N2, i(1), NOON));
        story.apply(new Command.NodeLeft(N2, i(1), NOON));
    }

    private void goAlone() {
        story.apply(new Command.WentAlone(N1, Warrant.FENCED, "power", 1, 1, Story.PAIR, NOON));
    }

    private void fail() {
        step(new PairEvent.ShotEnded(false));
        step(new PairEvent.Opened());
    }

    @Test
    void failedShotsGoThroughTheDevicesWithShortPauses() {
        story.crm("primitive spare stonith:fence_lab");
        var shots = new ArrayList<String>();
        for (int shot = 0; shot < 6; shot++) {
            long at = silenceUntilItCloses().orElseThrow().toMillis();
            assertThat(state.waiting()).contains(shot == 0 ? "is fenced after" : "has failed");
            step(closed());
            lookAfter(Duration.ZERO);
            shots.add(at + state.waiting().replace("n2 is being fenced with", ""));
            fail();
        }

        assertThat(shots).containsExactly("5500 power", "6500 spare", "7500 power", "8500 spare",
                "9500 power", "10500 spare");
    }

    @Test
    void aSlowFailureIsFollowedByAPauseToo() {
        var first = silenceUntilItCloses().orElseThrow();
        step(closed());
        lookAfter(Duration.ofSeconds(30));

        fail();

        assertThat(silenceUntilItCloses()).hasValue(first.plusSeconds(1));
    }

    @ParameterizedTest
    @CsvSource({"true, 300", "false, 2000"})
    void aPeerThatHasLeftIsAwaitedLongerAfterAColdStart(boolean hasHadLease, long millis) {
        leave();
        if (hasHadLease) {
            lookAfter(Duration.ZERO);
        }

        assertThat(silenceUntilItCloses()).hasValue(Duration.ofMillis(millis));
    }

    @Test
    void aSurvivorGoesOnAloneAgainIfItsReturningPeerLeavesTheLogWithoutALeader() {
        goAlone();
        lookAfter(Duration.ofSeconds(9));
        leadership = new Leadership.NoLeader();

        assertThat(lookAfter(Duration.ofMillis(2900))).containsExactly(new PairEffect.LookAgain(LOOK));
        assertThat(lookAfter(LOOK)).contains(new PairEffect.Close());
    }

    @Test
    void aSoleReplicaStaysOpen() {
        goAlone();
        replicas = Set.of(N1);

        assertThat(silenceUntilItCloses()).isEmpty();
    }

    @Test
    void aSoleVoterMissesItsPeerAndAnyOtherItsMajority() {
        heard = Optional.of(Duration.ofSeconds(7));
        assertThat(inputs().silence(N1)).isZero();

        goAlone();

        assertThat(inputs().silence(N1)).hasSeconds(7);
    }

    @Test
    void aWishToLeaveThatOnlyThePeerMayHaveAppliedEndsTheRightToShoot() {
        silenceUntilItCloses();

        assertThat(step(closed(new Command.NodeLeaving(N1, i(1), NOON)))).contains(new PairEffect.Reopen());
        step(new PairEvent.Opened());
        assertThat(silenceUntilItCloses()).as("the same log is not read again").isEmpty();
        story.crm("primitive web ocf:quorate:Dummy");
        assertThat(silenceUntilItCloses()).isPresent();
    }

    @Test
    void whatTheLogHeldIsForgottenWhenThePeerAnswers() {
        silenceUntilItCloses();
        step(closed(new Command.NodeLeaving(N1, i(1), NOON)));
        step(new PairEvent.Opened());

        silence = Duration.ZERO;
        lookAfter(LOOK);

        assertThat(silenceUntilItCloses()).isPresent();
    }

    @Test
    void aThirdVoterThatOnlyThePeerMayHaveAppliedEndsThePair() {
        silenceUntilItCloses();

        assertThat(step(closed(new Command.ChangeVoters("add", NOON, Story.ORIGIN, -1, Story.PAIR,
                new VoterChange.Add(n("a"), NodeStatus.Kind.ARBITER, "a:1", List.of("a:2"))),
                new Command.VoterAdmitted(1, n("a"), 1, NOON)))).contains(new PairEffect.Reopen());
    }

    @Test
    void theOperatorsWordCountsUnlessThePeerAnswersWhileTheReplicaCloses() {
        silence = Duration.ofSeconds(2);
        step(new PairEvent.ForceAsked("root"));
        var closing = state;
        assertThat(step(closed())).filteredOn(PairEffect.GoAlone.class::isInstance).singleElement().asString()
                .contains("confirmed by root");

        state = closing;
        heard = Optional.of(Duration.ZERO);

        assertThat(step(closed())).contains(new PairEffect.Reopen());
    }

    @ParameterizedTest
    @CsvSource({"true, No change of the cluster is lost", "false, Changes that the cluster made without"})
    void theOperatorIsToldWhatAForcedQuorumLoses(boolean joined, String words) {
        hasJoined = joined;

        assertThat(String.join(" ", ForcedQuorum.of(inputs(), N1, Story.NOON).consequences()))
                .startsWith("n2 must be powered off")
                .contains(words);
    }

    @Test
    void aNodeThatIsNoVoterCannotForceTheQuorum() {
        silence = Duration.ofSeconds(2);

        assertThat(ForcedQuorum.of(inputs(), n("n9"), Story.NOON).refusal()).get().asString()
                .contains("has no copy");
    }

    @Test
    void aNodeWithAFullDiskSaysWhyItWaits() {
        logFault = Optional.of("full");

        silenceUntilItCloses();

        assertThat(state.waiting()).contains("cannot be written");
    }

    @Test
    void theLeaderOfTwoNewNodesProposesThePairOnceASecond() {
        story = Story.ofMembers(2);
        var proposal = new PairEffect.Propose(new Command.FormPair(Story.PAIR, NOON));
        assertThat(lookAfter(LOOK)).isEmpty();

        leadership = new Leadership.Leads(1);

        assertThat(lookAfter(LOOK)).containsExactly(proposal);
        assertThat(lookAfter(Duration.ofMillis(900))).isEmpty();
        assertThat(lookAfter(LOOK)).containsExactly(proposal);
        assertThat(PairController.isConcerned(story.state())).isTrue();
        assertThat(PairController.isConcerned(Story.ofMembers(3).state())).isFalse();
    }

    @Test
    void aDeviceThatHasRefusedForLongIsTriedEveryFiveSeconds() {
        for (int shot = 0; shot < 50; shot++) {
            silenceUntilItCloses();
            step(closed());
            fail();
        }
        var last = silence;

        assertThat(silenceUntilItCloses()).hasValue(last.plusSeconds(5));
    }
}
