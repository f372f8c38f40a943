package org.quorate.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.FenceOutcome;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.Warrant;
import org.quorate.state.WitnessStanding;

/** What the search of every order leaves out: the order of arming, old states, and the reports of faults. */
class WitnessControllerTest extends WitnessFixture {

    private static final long SECOND = 1_000_000_000L;

    private WitnessState state = WitnessState.initial(Optional.empty(), 0);
    private long now;

    private List<WitnessEffect> step(ClusterState applied, WitnessEvent event) {
        var self = new WitnessInputs.Self(N1, story.node("n1").life(), "boot", TERMS.resetTakes());
        var step = WitnessController.step(state, event, WitnessInputs.of(applied, self, Story.NOON),
                new Leases(true, now, _ -> 0), now);
        state = step.state();
        return step.effects();
    }

    /** The log agrees to a report at once. */
    private List<WitnessEffect> step(WitnessEvent event) {
        var effects = step(story.state(), event);
        for (var effect : effects) {
            if (effect instanceof WitnessEffect.Report(var incarnation, var standing)) {
                story.apply(new Command.WitnessReported(N1, incarnation, standing, Story.NOON));
            }
        }
        return effects;
    }

    private void readsNext(WitnessReading reading) {
        now += SECOND;
        step(new WitnessEvent.Looked());
        step(new WitnessEvent.Found(reading));
    }

    private static WitnessReading holding(String disk, Mail mail) {
        return new WitnessReading(List.of(new WitnessReading.Mailbox(N1, "boot", disk, mail)), 1,
                WitnessReading.TIMEOUT, "", "");
    }

    private void submit() {
        readsNext(holding("a", new Mail.Empty()));
        step(new WitnessEvent.Armed(""));
    }

    @Test
    void theTermsAreReportedOnlyOnceTheWatchdogIsArmed() {
        readsNext(holding("a", new Mail.Empty()));
        assertThat(state.duty().orElseThrow().resetBy()).isEqualTo(now + 7_500_000_000L);
        assertThat(standing(N1).terms()).isEmpty();

        step(new WitnessEvent.Armed(""));

        assertThat(standing(N1).terms()).contains(TERMS);
    }

    @Test
    void aWatchdogThatRefusesIsReportedAndBindsToNothing() {
        readsNext(holding("a", new Mail.Empty()));

        step(new WitnessEvent.Armed("busy"));
        step(new WitnessEvent.Looked());

        assertThat(standing(N1).terms()).isEmpty();
        assertThat(standing(N1).fault()).isEqualTo("busy");
        assertThat(state.duty()).isEmpty();
    }

    @Test
    void aResetOfSbdCondemnsOnlyANodeThatHasSubmitted() {
        readsNext(holding("a", new Mail.SbdReset()));
        assertThat(state.duty()).isEmpty();
        submit();

        readsNext(holding("a", new Mail.SbdReset()));
        readsNext(holding("a", new Mail.Empty()));

        assertThat(state.duty().orElseThrow().resetBy()).isLessThan(now);
    }

    @Test
    void inMaintenanceAResetIsLeftForSbd() {
        story.crm("property maintenance-mode=true");

        assertThat(step(new WitnessEvent.Looked())).singleElement().isInstanceOfSatisfying(
                WitnessEffect.Read.class,
                read -> assertThat(read.upkeep()).isEqualTo(WitnessEffect.Upkeep.SIGN));
    }

    @Test
    void aNewDaemonWithAnOldStateNeitherDisarmsNorObeysAVoidPill() {
        var old = story.state();
        submit();
        var pill = new Mail.PoisonPill("boot", 0, story.state().position().index(), "given up");
        restart(N1);
        step(new WitnessEvent.Looked());
        state = WitnessState.initial(state.duty(), now);

        step(ClusterState.EMPTY, new WitnessEvent.Looked());
        step(old, new WitnessEvent.Looked());
        step(old, new WitnessEvent.Found(holding("a", pill)));

        assertThat(state.duty().orElseThrow().resetBy()).isEqualTo(now + 68 * SECOND);
    }

    @Test
    void aLastingFaultIsReportedOnceAndTheNodeStaysSubmitted() {
        submit();
        readsNext(WitnessReading.failed("gone"));
        assertThat(standing(N1).fault()).isEmpty();

        IntStream.range(0, 600).forEach(_ -> readsNext(WitnessReading.failed("gone")));

        assertThat(standing(N1))
                .isEqualTo(new WitnessStanding(2, Optional.of(TERMS), Duration.ZERO, false, "gone"));
        assertThat(state.duty().orElseThrow().resetBy()).isEqualTo(now + 8 * SECOND);
    }

    @Test
    void aPeerWhoseSignatureIsMissingIsAFaultAndGetsNoPill() {
        submit();
        story.apply(report(N2, Optional.of(TERMS), ""));
        IntStream.range(0, 3).forEach(_ -> readsNext(holding("a", new Mail.Empty())));
        assertThat(standing(N1).fault()).contains("n2 reads another witness");

        step(new WitnessEvent.Ordered(1, WitnessOrder.inPair(List.of(story.state()), N2).orElseThrow()));

        assertThat(step(new WitnessEvent.Found(holding("a", new Mail.Empty()))))
                .noneMatch(WitnessEffect.Write.class::isInstance)
                .anyMatch(effect -> effect instanceof WitnessEffect.Ended(_, _, FenceOutcome.Failed _));
    }

    @Test
    void aWriterThatGivesUpCommitsAnEntry() {
        submit();
        story.apply(report(N2, Optional.of(TERMS), ""));
        var order = WitnessOrder.inPair(List.of(story.state()), N2).orElseThrow();
        step(new WitnessEvent.Ordered(1, order));

        step(new WitnessEvent.Cancelled(1));

        assertThat(story.state().position().index()).isGreaterThan(order.index());
    }

    @Test
    void forANewDiskTheNodeWithdrawsAndSubmitsAgain() {
        submit();

        readsNext(holding("b", new Mail.Empty()));
        assertThat(standing(N1).terms()).isEmpty();
        readsNext(holding("b", new Mail.Empty()));
        step(new WitnessEvent.Armed(""));

        assertThat(standing(N1).terms().orElseThrow().mailboxes()).containsExactly("b");
    }

    @ParameterizedTest
    @CsvSource({"boot, boot, 0, true", "boot, later, 0, false", "later, boot, 0, false",
            "boot, boot, 7, false"})
    void aSoleVoterIsVouchedForUnlessTheWitnessKnowsMoreThanItsLog(String ownBoot, String peersBoot,
            long epochOfPill, boolean isVouchedFor) {
        story.apply(new Command.WentAlone(N1, Warrant.FENCED, "witness", 7, story.state().voters().version(),
                Story.PAIR, Story.NOON));
        var rebooted = WitnessInputs.of(story.state(),
                new WitnessInputs.Self(N1, "new", "new", TERMS.resetTakes()),
                Story.NOON);
        var noLease = new Leases(false, 0, _ -> 0);
        var reading = new WitnessReading(List.of(
                new WitnessReading.Mailbox(N1, ownBoot, "a",
                        new Mail.PoisonPill("boot", epochOfPill, 1, "duel")),
                new WitnessReading.Mailbox(N2, peersBoot, "b", new Mail.Empty())), 1, WitnessReading.TIMEOUT,
                "", "");

        var asking = WitnessController.step(state, new WitnessEvent.Looked(), rebooted, noLease, SECOND);
        var found = WitnessController.step(asking.state(), new WitnessEvent.Found(reading), rebooted, noLease,
                SECOND);

        assertThat(asking.effects()).singleElement().isInstanceOf(WitnessEffect.Read.class);
        assertThat(found.effects().contains(new WitnessEffect.Vouch())).isEqualTo(isVouchedFor);
    }
}
