package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.simulation.exhaustive.Instance.promoted;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.inventory.Listed;
import org.quorate.simulation.exhaustive.Exhaustive;
import org.quorate.simulation.exhaustive.Exploration;
import org.quorate.simulation.exhaustive.Instance;
import org.quorate.simulation.exhaustive.Instance.Limits;
import org.quorate.simulation.exhaustive.Instance.Opening;
import org.quorate.simulation.exhaustive.Instance.Owned;
import org.quorate.simulation.world.Seams;

/** Searches every order of steps in small clusters. {@code ./verify --exhaustive SIZE} searches more. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("clusters")
class ExhaustiveSearchTest {

    private static final long MOST = 1_500_000;

    /** A removed rule, and the smallest instance that exposes it. */
    record Planted(String bug, Supplier<Seams> seams, Instance instance) {

        @Override
        public String toString() {
            return bug;
        }
    }

    static List<Exhaustive.Task> tasks() {
        return Exhaustive.ofSize(1);
    }

    @ParameterizedTest
    @MethodSource("tasks")
    void noReachableStateHasTwoOwners(Exhaustive.Task task) {
        var result = Exploration.of(task.instance(), new Seams(), task.most());

        assertThat(result.story()).as(result.toString()).isEmpty();
        assertThat(result.states()).as("searches more than nothing").isGreaterThan(10_000);
    }

    static Stream<Planted> bugs() {
        var coarse = Instance.threeVotersCoarsely(new Limits(2, 1, 0, 0, 0, 3));
        var restarts = Instance.threeVotersCoarsely(new Limits(2, 1, 1, 0, 0, 3));
        var givenAway = Instance.givenAway(new Limits(2, 0, 0, 0, 0, 6));
        return Stream.of(
                new Planted("no budget", PlantedInMembership.NoBudget::new,
                        Instance.threeVoters(new Limits(3, 1, 0, 0, 0, 2))),
                new Planted("no applied index", PlantedInMembership.NoAppliedIndex::new, coarse),
                new Planted("no age", PlantedInMembership.NoAge::new, coarse),
                new Planted("no entry of this life", PlantedInMembership.NoEntryOfThisLife::new, restarts),
                new Planted("unknown age is infinite", PlantedInMembership.UnknownAgeIsInfinite::new,
                        restarts),
                new Planted("adopted start owns nothing", PlantedInState.AdoptedStartOwnsNothing::new,
                        coarse),
                new Planted("one owner asked", PlantedInMembership.OneOwnerAsked::new,
                        Instance.threeVotersCoarsely(new Limits(2, 2, 0, 0, 0, 4))),
                new Planted("same incarnation returns", PlantedInMembership.SameIncarnationReturns::new,
                        coarse),
                new Planted("reattached without the log", PlantedInTerms.ReattachedWithoutTheLog::new,
                        givenAway),
                new Planted("reattached though given away", PlantedInState.ReattachedThoughGivenAway::new,
                        givenAway),
                new Planted("no age, with graces", PlantedInMembership.NoAge::new,
                        coarse.withGrace(Duration.ZERO)),
                new Planted("a takeover does not wait out the grace",
                        PlantedInMembership.ShortenedTimesForAll::new,
                        coarse.withGrace(Duration.ofSeconds(5))),
                new Planted("a paused resource resumes for a lost incarnation",
                        PlantedInMembership.SameIncarnationReturns::new,
                        Instance.paused(Opening.CLOSED, new Limits(2, 1, 0, 0, 0, 3))),
                new Planted("a new boot id ends all terms", PlantedInEvidence.NewBootEndsAllTerms::new,
                        Instance.copied(new Limits(2, 0, 0, 0, 0, 5))),
                new Planted("lease from receipt", PlantedInMembership.LeaseFromReceipt::new,
                        Instance.threeVotersCoarsely(new Limits(2, 1, 0, 1, 0, 2))),
                new Planted("no drift margin, clocks off by 1 %", PlantedInMembership.NoDriftMargin::new,
                        Instance.drifting(new Limits(2, 1, 0, 0, 0, 2))));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugs")
    void aPlantedBugLeadsToTwoOwners(Planted planted) {
        var result = Exploration.of(planted.instance(), planted.seams().get(), MOST);

        assertThat(result.isViolated()).as(result.toString()).isTrue();
    }

    /** The promotion rules. {@link PlantedBugsTest} has those that only the simulator finds. */
    static Stream<Planted> bugsOfPromotion() {
        var loss = promoted(Owned.PROMOTED, Opening.AT_REST, new Limits(2, 1, 0, 0, 0, 2));
        var moves = promoted(Owned.PROMOTED, Opening.AT_REST, new Limits(0, 1, 0, 0, 2, 10));
        var moving = promoted(Owned.PROMOTED, Opening.MOVING, new Limits(2, 1, 0, 0, 0, 5));
        return Stream.of(
                new Planted("a late result ends later claims", PlantedInClaims.LateResultEndsLaterClaims::new,
                        moves),
                new Planted("a demotion does not wait for a promotion",
                        PlantedInOrder.DemotionDoesNotWait::new,
                        promoted(Owned.PROMOTED, Opening.MOVING, new Limits(0, 0, 0, 0, 0, 7))),
                new Planted("adopted promotion owns nothing",
                        PlantedInClaims.AdoptedPromotionOwnsNothing::new, moving),
                new Planted("failed promotion owns nothing", PlantedInClaims.FailedPromotionOwnsNothing::new,
                        promoted(Owned.PROMOTED, Opening.MOVING, new Limits(0, 1, 0, 0, 0, 7, 1, 0))),
                new Planted("joining ends claims", PlantedInClaims.JoiningEndsClaims::new,
                        promoted(Owned.PROMOTED, Opening.AT_REST, new Limits(0, 1, 1, 0, 0, 6))),
                new Planted("failed demotion counts", PlantedInClaims.FailedDemotionCounts::new,
                        promoted(Owned.PROMOTED, Opening.AT_REST, new Limits(0, 0, 0, 0, 1, 6, 1, 0))),
                new Planted("a loss ends claims", PlantedInClaims.LossEndsClaims::new, loss),
                new Planted("promotion asks nobody", PlantedInClaims.PromotionAsksNobody::new, loss),
                new Planted("promotion without lease", PlantedInClaims.PromotionWithoutLease::new, loss),
                new Planted("a promotion does not wait for a demotion",
                        PlantedInOrder.PromotionDoesNotWait::new, moves),
                new Planted("agents of the last life run on", PlantedInClaims.OldAgentsRunOn::new,
                        promoted(Owned.PROMOTED, Opening.MOVING, new Limits(0, 0, 1, 0, 0, 10))),
                new Planted("reattached without the log", PlantedInTerms.ReattachedWithoutTheLog::new,
                        promoted(Owned.PROMOTED, Opening.GIVEN_AWAY, new Limits(2, 0, 0, 0, 0, 6))),
                new Planted("shortened times for an old owner",
                        PlantedInMembership.ShortenedTimesForAll::new,
                        promoted(Owned.PROMOTED, Opening.RESTARTING, new Limits(2, 1, 0, 0, 0, 3))),
                new Planted("what is promoted goes on", PlantedInClaims.PromotedGoesOn::new, loss),
                new Planted("a promotion is spared", PlantedInOrder.PromotionSpared::new, moving),
                new Planted("killing demotes", PlantedInClaims.KillingDemotes::new,
                        promoted(Owned.PROMOTED_DEVICE, Opening.AT_REST, new Limits(2, 1, 0, 0, 0, 3))));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugsOfPromotion")
    void aPlantedBugLeadsToTwoPromotions(Planted planted) {
        aPlantedBugLeadsToTwoOwners(planted);
    }

    static Stream<Planted> bugsOfPairs() {
        return Stream.of(
                new Planted("a shot with an open replica", PlantedInPairs.ShotWithAnOpenReplica::new,
                        Instance.pair(1, 0, 0, 10)),
                new Planted("only applied entries are kept", PlantedInPairs.OnlyAppliedEntriesAreKept::new,
                        Instance.pair(2, 0, 0, 3)),
                new Planted("any node may shoot", PlantedInPairs.AnyNodeMayShoot::new,
                        Instance.pair(2, 0, 0, 2)),
                new Planted("unapplied entries are ignored", PlantedInPairs.UnappliedEntriesAreIgnored::new,
                        Instance.pair(2, 0, 0, 5)),
                new Planted("off is not confirmed", PlantedInPairs.OffIsNotConfirmed::new,
                        Instance.pair(1, 0, 0, 3)));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugsOfPairs")
    void aPlantedBugGivesAPairTwoOwnersOrLosesAnEntry(Planted planted) {
        aPlantedBugLeadsToTwoOwners(planted);
    }
}
