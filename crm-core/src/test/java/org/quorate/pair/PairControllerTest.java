package org.quorate.pair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.NvSet;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.VoterChange;
import org.quorate.state.Warrant;
import org.quorate.state.ownership.Pairs;

/** When a node shoots its silent peer. The simulator covers the interplay of two. */
class PairControllerTest extends PairFixture {

    @Test
    void theFirstShootsAfterTheGraceWithAClosedReplicaAndTurnsThePeerOnLast() {
        assertThat(silenceUntilItCloses()).hasValue(Duration.ofMillis(5500));

        assertThat(step(closed())).filteredOn(PairEffect.Shoot.class::isInstance).singleElement().asString()
                .contains("OFF");
        assertThat(step(new PairEvent.ShotEnded(true))).noneMatch(PairEffect.PowerOn.class::isInstance)
                .filteredOn(PairEffect.GoAlone.class::isInstance).singleElement().asString()
                .contains("FENCED");
        assertThat(step(new PairEvent.Opened())).anyMatch(PairEffect.PowerOn.class::isInstance);
    }

    @Test
    void aFailedShotGivesNoWarrant() {
        silenceUntilItCloses();
        step(closed());

        assertThat(step(new PairEvent.ShotEnded(false))).contains(new PairEffect.Reopen())
                .noneMatch(PairEffect.GoAlone.class::isInstance);
    }

    @Test
    void aPeerThatAnswersDuringTheShotIsSpared() {
        silenceUntilItCloses();
        step(closed());

        silence = Duration.ZERO;

        assertThat(step(new PairEvent.Looked())).contains(new PairEffect.HoldFire());
    }

    @Test
    void aNodeThatHasRebootedWaitsAndItsForcedQuorumMayLoseEntries() {
        hasJoined = false;

        assertThat(silenceUntilItCloses()).isEmpty();
        assertThat(ForcedQuorum.of(inputs(), N1, Story.NOON).warrant()).isEqualTo(Warrant.FORCED);
    }

    @ParameterizedTest
    @CsvSource({"maintenance-mode, true", "two-node, false", "fencing-enabled, false"})
    void nobodyShootsWith(String property, String value) {
        story.apply(story.edit(new ConfigurationEdit.SetValues(ConfigurationEdit.Section.PROPERTIES,
                NvSet.of(Map.of(property, value)))));

        assertThat(silenceUntilItCloses()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"n1, maintenance, n1 fences nobody", "n2, maintenance, n2 is not fenced",
            "n1, standby, n1 fences nobody"})
    void theNodeDoesNotShootWith(String node, String attribute, String why) {
        story.apply(story.edit(new ConfigurationEdit.SetNodeAttribute(new NodeName(node), attribute, "on")));

        assertThat(silenceUntilItCloses()).isEmpty();
        assertThat(state.waiting()).startsWith(why);
    }

    @ParameterizedTest
    @CsvSource({"n1, is-managed, false", "n1, maintenance, true", "n2, is-managed, false"})
    void nobodyShootsWhileAResourceIsLeftAloneOn(String node, String meta, String value) {
        story.started(node, 1, "db");
        story.apply(story.edit(new ConfigurationEdit.SetMeta(Story.r("db"), meta, value)));

        assertThat(silenceUntilItCloses()).isEmpty();
    }

    @Test
    void aMaintenanceThatOnlyThePeerMayHaveAppliedCountsToo() {
        silenceUntilItCloses();

        assertThat(step(closed(story.edit(new ConfigurationEdit.SetNodeAttribute(N1, "maintenance", "on")))))
                .contains(new PairEffect.Reopen()).noneMatch(PairEffect.Shoot.class::isInstance);
    }

    @Test
    void aPeerInStandbyIsShot() {
        story.apply(story.edit(new ConfigurationEdit.SetNodeAttribute(N2, "standby", "on")));

        assertThat(silenceUntilItCloses()).isPresent();
    }

    @Test
    void theTimesBeginAgainWhenTheObserverAnswers() {
        story.configure(
                Story.primitive("gateway", "ocf:quorate:Check", Map.of(), Map.of("observer", "true")));
        attributes.put("gateway", "0");
        assertThat(silenceUntilItCloses()).isEmpty();
        var before = silence;

        attributes.put("gateway", "1");

        assertThat(silenceUntilItCloses()).hasValue(before.plusMillis(5500));
    }

    @Test
    void aSilenceThatWasSleptThroughDoesNotCount() {
        step(new PairEvent.Looked());
        silence = Duration.ofMinutes(1);
        now += silence.toNanos();

        assertThat(silenceUntilItCloses()).hasValue(Duration.ofMinutes(1).plusMillis(5600));
    }

    @Test
    void aPeerThatHasLeftIsOutUnlessItsJoinIsInTheLog() {
        story.apply(new Command.NodeLeaving(N2, new Incarnation(1), Story.NOON));
        story.apply(new Command.NodeLeft(N2, new Incarnation(1), Story.NOON));
        silenceUntilItCloses();
        var closing = state;

        assertThat(step(closed())).filteredOn(PairEffect.GoAlone.class::isInstance).singleElement().asString()
                .contains("OUT");
        state = closing;
        assertThat(step(closed(Story.joined("n2", 2, Story.TRAITS)))).contains(new PairEffect.Reopen());
    }

    private void awaitThird(NodeStatus.Kind kind) {
        story.apply(new Command.ChangeVoters("add", Story.NOON, Story.ORIGIN, -1, Story.PAIR,
                new VoterChange.Add(new NodeName("arb"), kind, "arb:1", List.of("arb:2"))));
        assertThat(story.state().voters().awaited()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aNewcomerThatIsOnlyAwaitedKeepsNoNodeFromGoingOn(NodeStatus.Kind kind) {
        awaitThird(kind);

        assertThat(silenceUntilItCloses()).isPresent();
        assertThat(step(closed())).anyMatch(PairEffect.Shoot.class::isInstance);
        assertThat(ForcedQuorum.of(inputs(), N1, Story.NOON))
                .isEqualTo(new ForcedQuorum(Warrant.CONFIRMED, Story.PAIR.subList(1, 2), Optional.empty()));
    }

    /** Going on alone would declare it off too. */
    @Test
    void anAwaitedFormerMemberIsNoNewcomer() {
        awaitThird(NodeStatus.Kind.NODE);
        var status = Objects.requireNonNull(story.state().nodes().get(N2));

        assertThat(Pairs.peer(story.state().with(new NodeName("arb"), status), N1)).isEmpty();
    }

    @Test
    void aThirdReplicaForbidsGoingOnAlone() {
        awaitThird(NodeStatus.Kind.ARBITER);
        silenceUntilItCloses();

        assertThat(step(new PairEvent.Closed(new TreeMap<>(), Set.of(N1, N2, new NodeName("arb")), 1)))
                .contains(new PairEffect.Reopen());
    }

    @Test
    void theQuorumIsNotForcedWhileThePeerIsHeard() {
        assertThat(ForcedQuorum.of(inputs(), N1, Story.NOON).refusal()).isPresent();

        silence = Duration.ofSeconds(2);

        assertThat(ForcedQuorum.of(inputs(), N1, Story.NOON))
                .isEqualTo(new ForcedQuorum(Warrant.CONFIRMED, Story.PAIR.subList(1, 2), Optional.empty()));
    }

    @Test
    void aNodeThatIsShutDownDuringTheSilenceDoesNotShoot() {
        isLeaving = true;

        assertThat(silenceUntilItCloses()).isEmpty();
        assertThat(state.waiting()).startsWith("n1 fences nobody while it shuts down");
    }

    @Test
    void aNodeShootsOnlyOnceItsLogCanBeWritten() {
        logFault = Optional.of("full");
        assertThat(silenceUntilItCloses()).isEmpty();

        logFault = Optional.empty();

        assertThat(silenceUntilItCloses()).isPresent();
        assertThat(step(closed())).anyMatch(PairEffect.Shoot.class::isInstance);
    }

    @Test
    void aFullDiskThatShowsWhenTheReplicaClosesCallsTheShotOff() {
        assertThat(silenceUntilItCloses()).isPresent();

        logFault = Optional.of("full");

        assertThat(step(closed())).contains(new PairEffect.Reopen())
                .noneMatch(PairEffect.Shoot.class::isInstance);
    }

    @Test
    void theQuorumCannotBeForcedOnAFullDisk() {
        logFault = Optional.of("full");
        silenceUntilItCloses();
        step(new PairEvent.ForceAsked("root"));

        assertThat(step(closed())).noneMatch(PairEffect.GoAlone.class::isInstance);
        assertThat(step(new PairEvent.Opened())).filteredOn(PairEffect.Answer.class::isInstance)
                .singleElement().asString().contains("cannot be written");
    }
}
