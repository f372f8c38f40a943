package org.quorate.decision.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.decision.Scheduler;
import org.quorate.decision.rehearsal.DrillForecast;
import org.quorate.decision.rehearsal.Fate;
import org.quorate.decision.rehearsal.Loss;
import org.quorate.decision.rehearsal.Rehearsal;
import org.quorate.decision.rehearsal.Survival;
import org.quorate.state.DrillFault;
import org.quorate.state.Story;
import org.quorate.state.work.Work;
import org.quorate.witness.WitnessFixture;

/** When a witness counts as a fence device, and what the forecasts make of it. */
class WitnessUseTest extends WitnessFixture {

    @Test
    void itCountsOnlyAgainstANodeThatHasSubmitted() {
        assertThat(PeerFencing.at(story.state(), N1, N2, NOON)).isEmpty();
        assertThat(WitnessUse.troubles(story.state(), NOON)).containsOnlyKeys(N1, N2);

        submitAll();

        assertThat(PeerFencing.at(story.state(), N1, N2, NOON)).singleElement()
                .satisfies(shot -> assertThat(shot.on()).isEmpty());
        assertThat(WitnessUse.troubles(story.state(), NOON)).isEmpty();
        assertThat(UnprovenDevices.unguarded(story.state(), NOON)).isEmpty();
    }

    @Test
    void aPillNeedsTheSubmissionInEveryStateOfTheLog() {
        submitAll();
        var submitted = story.state();
        story.apply(report(N2, Optional.empty(), ""));
        var withdrawn = story.state();
        submitAll();
        restart(N1);

        assertThat(WitnessOrder.inPair(List.of(submitted, withdrawn, story.state()), N2)).isEmpty();
        assertThat(WitnessOrder.inPair(List.of(submitted), N2).orElseThrow().leaseWait()).hasMillis(8240);
        assertThat(WitnessOrder.inPair(List.of(story.state(), submitted), N2).orElseThrow().leaseWait())
                .hasMillis(70_040);
    }

    @Test
    void theSecondNodeWaitsTwoSecondsUnlessItAlsoHasAPowerSwitch() {
        submitAll();
        assertThat(PeerFencing.silenceNeeded(story.state(), N2, N1, NOON)).hasMillis(7500);

        story.crm("primitive power stonith:fence_lab");

        assertThat(PeerFencing.silenceNeeded(story.state(), N2, N1, NOON)).hasMillis(20_500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"property fencing-enabled=false", "property maintenance-mode=true",
            "primitive witness stonith:witness meta target-role=Stopped",
            "primitive power stonith:fence_lab\nfencing_topology n1: power"})
    void noNodeSubmitsThatTheWitnessWouldNotFence(String statement) {
        assertThat(WitnessUse.isAskedOf(story.state(), N1, NOON)).isTrue();

        assertThat(WitnessUse.isAskedOf(story.crm(statement).state(), N1, NOON)).isFalse();
    }

    @Test
    void withoutAnyWatchdogSbdsDiskIsNotTouched() {
        assertThat(WitnessUse.device(Story.ofPair().crm("primitive sbd stonith:fence_sbd").state(), N1, NOON))
                .isEmpty();
    }

    private Survival survival() {
        var rehearsal = new Rehearsal(story.state(), NOON, List.of());
        rehearsal.settle();
        return new Survival(rehearsal.state(), NOON, Story.PAIR, _ -> Optional.empty(), Optional.empty());
    }

    @Test
    void aPairSurvivesOneLossButNotThePeerTogetherWithTheWitness() {
        story.started("n1", 2, "db");
        submitAll();
        var witness = new Loss.Device(Story.r("witness"));

        assertThat(survival().after(List.of(new Loss.Node(N1))).getFirst().back().orElseThrow().after())
                .isBetween(Duration.ofMillis(15_225), Duration.ofMillis(15_300));
        assertThat(survival().after(List.of(witness))).noneMatch(Fate::isDown);
        assertThat(survival().after(List.of(new Loss.Link(N1, N2)))).noneMatch(Fate::isDown);
        assertThat(survival().after(List.of(new Loss.Node(N2), witness))).anyMatch(Fate::isDown);
        assertThat(survival().after(List.of(new Loss.Link(N1, N2), witness))).anyMatch(Fate::isDown);
    }

    @Test
    void aNodeThatHasLostTheWitnessWouldNotSurviveItsPeer() {
        story.started("n1", 2, "db");
        submitAll();

        story.apply(report(N1, Optional.of(TERMS), "gone"));

        assertThat(survival().exposed()).containsOnlyKeys(N2);
        assertThat(WitnessUse.troubles(story.state(), NOON)).isEqualTo(Map.of(N1, "gone"));
    }

    @Test
    void aDrillIsForecastToBringTheDataBack() {
        story.started("n1", 2, "db");
        submitAll();

        assertThat(DrillForecast.ofNode(survival(), DrillFault.FENCE, N1).fates()).singleElement()
                .satisfies(fate -> assertThat(fate.back()).as(fate.toString()).isPresent());
    }

    @Test
    void aStoppedWitnessIsNotRead() {
        assertThat(WitnessUse.device(
                story.crm("primitive witness stonith:witness meta target-role=Stopped").state(), N1, NOON))
                .isEmpty();
        assertThat(PeerFencing.obstacle(story.state().configuration(), N2, NOON, true))
                .contains("no fence device covers n2");
    }

    @Test
    void theDcChoosesANodeThatReachesTheWitness() {
        story = withWitness(Story.ofMembers(3));
        submitAll();
        story.apply(report(N2, Optional.of(TERMS), "gone"));

        story.set("n1", "terminate", "true");

        assertThat(Scheduler.schedule(story.state(), NOON).transition().actions().stream()
                .map(action -> action.work()).filter(Work.Fence.class::isInstance).map(Work::runsOn))
                .containsExactly(Story.n("n3"));
    }

    @Test
    void onlyANodeWithoutAWatchdogIsUnguardedAndItIsToldSo() {
        assertThat(UnprovenDevices.warnings(story.state(), story.state().configuration())).isEmpty();

        story.crm("primitive ping stonith:fence_heuristics_ping")
                .apply(Story.joined("n2", 3, Story.TRAITS));

        assertThat(UnprovenDevices.unguarded(story.state(), NOON)).singleElement().asString()
                .startsWith("n2 is unguarded");
        assertThat(UnprovenDevices.warnings(story.state(), story.state().configuration())).satisfiesExactly(
                witness -> assertThat(witness.message()).contains("n2 has no watchdog"),
                ping -> assertThat(ping.message()).contains("cuts the power"));
    }
}
