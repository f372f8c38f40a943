package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.ResourceId;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Command;
import org.quorate.state.Guard;
import org.quorate.state.OwnerTerms;
import org.quorate.state.Story;
import org.quorate.state.Terms;
import org.quorate.state.VoterChange;
import org.quorate.state.Wait;
import org.quorate.state.Warrant;

/** When the terms of an owner change, and what it takes to confirm them. */
class TermsChangesTest {

    private static final String SHARED_DB = "primitive db ocf:quorate:Dummy meta exclusivity=at-least-one";

    private final Story story = Story.ofMembers(3);

    private OwnerTerms terms() {
        return story.owner("db", "n1").terms();
    }

    private Terms newest() {
        return terms().newest().orElseThrow();
    }

    private void confirm(ResourceId... unguarded) {
        story.apply(new Command.TermsTaken(n("n1"), story.node("n1").incarnation(),
                story.state().position().index(), List.of(unguarded), NOON));
    }

    @Test
    void aClaimMayNotHaveAskedUntilItsOwnerConfirmsThatItIsAtMostOne() {
        story.started("n1", 1, "db");
        assertThat(terms().mayNotHaveAsked()).isFalse();
        story.crm(SHARED_DB);
        assertThat(terms().mayNotHaveAsked()).isTrue();
        story.crm("primitive db ocf:quorate:Dummy");
        assertThat(terms().mayNotHaveAsked()).isTrue();

        confirm();

        assertThat(terms().mayNotHaveAsked()).isFalse();
    }

    @Test
    void aStartThatAskedNobodyEndsBeforeItsTermsAreConfirmed() {
        story.crm(SHARED_DB).adopt(fresh(start("n1", 1, "db")));
        story.crm("primitive db ocf:quorate:Dummy");
        assertThat(TermsChanges.awaited(story.state())).isEmpty();

        story.ended(1, 0);

        assertThat(TermsChanges.awaited(story.state())).containsExactly(n("n1"));
    }

    @ParameterizedTest
    @CsvSource({"1, 0, false, false, 0", "9, 0, false, false, 7", "1, 0, false, true, 7",
            "1, 0, true, false, 7", "9, 3, false, false, 3", "9, 3, false, true, 7", "9, 3, true, true, 3"})
    void theSameTermsAreOfferedAgainOnlyIfTheOthersSideCouldChange(long waitSeconds, long changedAt,
            boolean wasUnbound, boolean isUnbound, long expected) {
        var wanted = new Terms(Guard.STOP, Duration.ZERO, Duration.ZERO, Wait.of(Duration.ofSeconds(1)));
        var known = new OwnerTerms(Wait.of(Duration.ofSeconds(waitSeconds)), Duration.ZERO, wasUnbound,
                changedAt == 0
                        ? new OwnerTerms.Agreement.Confirmed(wanted)
                        : new OwnerTerms.Agreement.Offered(wanted, changedAt));

        var offered = known.offering(wanted, isUnbound, 7);

        assertThat(offered.changedAt().orElse(0L)).isEqualTo(expected);
        assertThat(offered.wasUnbound()).isEqualTo(wasUnbound || isUnbound);
    }

    @Test
    void aCommitWaitsOnlyForTheOwnersWhoseTermsItChanged() {
        story.crm("primitive web ocf:quorate:Dummy").started("n1", 1, "db").started("n2", 1, "web");

        story.crm("primitive db ocf:quorate:Dummy meta grace=1s");
        story.crm("primitive web ocf:quorate:Dummy meta grace=1s");

        assertThat(TermsChanges.awaited(story.state(), story.state().position().index()))
                .containsExactly(n("n2"));
    }

    @Test
    void everyChangeOfThePresencesTheVotersOrANodesTimesHasTheTermsReviewed() {
        assertThat(List.of(new Command.TurnOnGraces(NOON), new Command.RaiseLevel(FeatureLevel.NEWEST, NOON),
                Story.joined("n1", 2), lost("n1", 1),
                new Command.NodeLeaving(n("n1"), i(1), NOON), new Command.NodeLeft(n("n1"), i(1), NOON),
                new Command.NodeRestarting(n("n1"), i(1), Command.NodeRestarting.WINDOW, NOON),
                new Command.ChangeVoters("k", NOON, Story.ORIGIN, -1, Story.PAIR,
                        new VoterChange.Remove(n("n2"))),
                new Command.VoterAdmitted(1, n("n2"), 1, NOON), new Command.FormPair(Story.PAIR, NOON),
                new Command.WentAlone(n("n1"), Warrant.OUT, "", 1, 1, Story.PAIR, NOON),
                new Command.AllowanceAsked(n("n1"), i(1), Duration.ofSeconds(1), NOON),
                new Command.FreezeAnnounced(n("n1"), i(1), Duration.ofSeconds(40), NOON)))
                .allMatch(TermsChanges::areAffectedBy);
    }

    @Test
    void aTakeoverWaitsOutThePlannedRestartOfTheOwner() {
        story.started("n1", 1, "db");

        story.apply(new Command.NodeRestarting(n("n1"), i(1), Command.NodeRestarting.WINDOW, NOON));

        assertThat(newest().takeoverWait().limit().orElseThrow())
                .isGreaterThan(Command.NodeRestarting.WINDOW);
    }

    @Test
    void anOwnerWhoseVotersLeaveStopsInsteadOfPausing() {
        story.started("n1", 1, "db").apply(new Command.NodeLeaving(n("n2"), i(1), NOON));
        assertThat(newest().guard()).isEqualTo(Guard.PAUSE);

        story.apply(new Command.NodeLeaving(n("n3"), i(1), NOON));

        assertThat(newest().guard()).isEqualTo(Guard.STOP);
    }

    @ParameterizedTest
    @CsvSource({"inf: db disk, at-most-one, FENCING", "100: db disk, at-most-one, PAUSE",
            "inf: ( db disk ), at-most-one, FENCING", "100: ( db disk ), at-most-one, PAUSE",
            "inf: db disk, at-least-one, PAUSE"})
    void whatMustRunWithAnExclusiveResourceSharesItsGuard(String colocation, String exclusivity,
            Guard guard) {
        story.crm("primitive disk ocf:quorate:Dummy meta isolation=fence exclusivity=" + exclusivity,
                "colocation with " + colocation).started("n1", 1, "db");

        assertThat(newest().guard()).isEqualTo(guard);
    }

    @Test
    void underThePolicyFenceANodeIsNotWaitedFor() {
        story.crm("property no-quorum-policy=fence").started("n1", 1, "db");

        assertThat(newest().guard()).isEqualTo(Guard.FENCING);
        assertThat(TakeoverWaits.takeoverWait(story.state())).isEqualTo(Wait.endless());
    }

    @Test
    void whatIsFoundRunningIsCoveredByAWatchdogOnlyOnceItsOwnerConfirmsThat() {
        story.crm("primitive db ocf:quorate:Dummy meta isolation=fence")
                .apply(Story.joined("n1", 2, Story.WATCHED));
        story.ran(probe("n1", 2, "db"), 0);
        // The first confirmation only makes the log offer terms.
        confirm();
        assertThat(story.owner("db", "n1").isolationWord()).isEqualTo("guardian");

        confirm();

        assertThat(story.owner("db", "n1").isolationWord()).isEqualTo("watchdog");
    }

    @Test
    void aNodeThatFindsAResourceDoesNotInheritTheTermsOfAnother() {
        story.started("n2", 1, "db").ran(probe("n1", 1, "db"), 0);

        assertThat(story.owner("db", "n1").requiresFencing()).isTrue();
    }

    @Test
    void whatHasEscapedStaysUnguardedInTheNextIncarnation() {
        story.started("n1", 1, "db");
        confirm(r("db"));
        story.apply(Story.joined("n1", 2, Story.TRAITS));

        story.ran(probe("n1", 2, "db"), 0);

        assertThat(story.owner("db", "n1").isolationWord()).isEqualTo("none");
    }

    @Test
    void whatHasEscapedIsLeftToTheWatchdogOnceThatIsArmed() {
        story.apply(Story.joined("n1", 2, Story.WATCHED));
        story.started("n1", 2, "db");

        confirm(r("db"));
        story.apply(
                new Command.TermsTaken(n("n1"), story.node("n1").incarnation(), 0, List.of(r("db")), NOON));
        assertThat(newest().guard()).isEqualTo(Guard.WATCHDOG);
        assertThat(story.owner("db", "n1").requiresFencing()).isTrue();

        confirm();
        assertThat(story.owner("db", "n1").requiresFencing()).isFalse();
    }

    @Test
    void whatHasEscapedNeedsFencingIfTheWatchdogCannotBeArmed() {
        story.apply(Story.joined("n1", 2, Story.WATCHED));
        story.started("n1", 2, "db");

        confirm(r("db"));
        confirm(r("db"));

        assertThat(newest().guard()).isEqualTo(Guard.FENCING);
    }

    @Test
    void whatHasEscapedProvesItsTermsAnewAfterARestart() {
        story.started("n1", 1, "db");
        confirm(r("db"));
        confirm();
        assertThat(terms().isUnconfirmed()).isFalse();

        story.adopt(fresh(stop("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));

        assertThat(terms()).isEqualTo(OwnerTerms.UNPROVED);
    }

    @Test
    void aFurtherGrantLeavesTheTermsAsTheyAre() {
        var known = story.started("n1", 1, "db").owner("db", "n1");

        var renewed = OwnerMachine.next(known, new OwnerMachine.Granted(known.grant(), known.instance(),
                known.terms().withWait(Wait.of(Duration.ofHours(1)))));

        assertThat(renewed).contains(known);
    }

    @Test
    void onlyAnUnmanagedOwnerIsShieldedByItsFamily() {
        story.crm("primitive web ocf:quorate:Dummy", "group both db web").started("n1", 1, "db")
                .apply(lost("n1", 1));

        story.crm("primitive web ocf:quorate:Dummy meta is-managed=false");

        assertThat(Maintenance.shielding(story.state(),
                new EffectiveAttributes(story.state().configuration(), NOON),
                r("db"), story.owner("db", "n1"))).isEmpty();
    }

    @Test
    void anOwnerThatWasNotProbedSinceARestartIsShieldedByItsFamily() {
        story.crm("primitive web ocf:quorate:Dummy", "group both db web").started("n1", 1, "db")
                .apply(Story.joined("n1", 2, Story.TRAITS));

        story.crm("primitive web ocf:quorate:Dummy meta is-managed=false").apply(lost("n1", 2));

        assertThat(Maintenance.shielding(story.state(),
                new EffectiveAttributes(story.state().configuration(), NOON),
                r("db"), story.owner("db", "n1"))).contains(r("web"));
    }

    @Test
    void onlyWhatIsKeptOrUnmanagedOutlastsEveryLease() {
        assertThat(Guard.values()).filteredOn(guard -> !guard.stopsWithoutLease())
                .containsExactly(Guard.KEEP, Guard.UNMANAGED);
    }
}
