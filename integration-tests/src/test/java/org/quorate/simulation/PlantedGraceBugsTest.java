package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.inventory.Listed;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.AgentBehaviour;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.environment.Network;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.FencingDraw;
import org.quorate.simulation.scenario.FencingSetup;
import org.quorate.simulation.scenario.GraceSetup;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.Trouble.Act;
import org.quorate.simulation.scenario.Trouble.Reaction;
import org.quorate.simulation.world.Seams;

/** Each rule of graces, pauses and harm is removed in a story. The named invariant must notice. */
class PlantedGraceBugsTest {

    private static final int SEEDS = 12;
    private static final NodeName OWNER = new NodeName("n1");
    private static final NodeName OTHER = new NodeName("n2");
    private static final SortedSet<ResourceId> UNKILLABLE = new TreeSet<>(List.of(SimulatedCib.DB));
    private static final FencingSetup FENCED = new FencingSetup(List.of(FencingDraw.FIRST_DEVICE),
            new TreeSet<>(), UNKILLABLE);

    /** A cluster that runs {@code db} on the first node, and its troubles. */
    record Story(FencingSetup power, GraceSetup graces, List<Trouble> troubles) {

        Scenario scenario(long seed) {
            return Scenario.withFixedVoters(seed, ClusterShape.THREE, Scenario.DRIFT_BOUND)
                    .with(SimulatedCib.ONE)
                    .with(power).with(graces).with(troubles).lasting(Duration.ofSeconds(7));
        }
    }

    /** @param invariants a pattern for the names of those that may notice */
    record Planted(String bug, Supplier<Seams> seams, String invariants, Story story) {

        @Override
        public String toString() {
            return bug;
        }
    }

    static Stream<Planted> bugsOfTerms() {
        var twoOwners = "ActiveAtMostOnce|ActiveUnderLease";
        var earlyClaim = twoOwners + "|GracesAreKept";
        return Stream.of(
                new Planted("a lost owner obeys the configuration", PlantedInTerms.ObeysTheConfiguration::new,
                        twoOwners,
                        withGrace(1500, heartbeatsCut(0, 6000), operate(1200, Act.LONG_GRACE))),
                new Planted("terms shrink at once", PlantedInTerms.TermsShrinkAtOnce::new, earlyClaim,
                        withGrace(3000, lag(0), operate(100, Act.NO_GRACE), strike(500, 5000, Reaction.CUT))),
                new Planted("terms are confirmed before the guardian has them",
                        PlantedInTerms.ConfirmedBeforeTheGuardian::new, twoOwners,
                        withGrace(3000, operate(0, Act.NO_GRACE), strike(300, 5000, Reaction.STOP_DAEMON))),
                new Planted("an outdated confirmation counts", PlantedInTerms.OutdatedConfirmationCounts::new,
                        earlyClaim,
                        withGrace(0, operate(0, Act.LONG_GRACE), logCut(2), operate(2, Act.NO_GRACE),
                                strike(300, 5000, Reaction.CUT))),
                new Planted("terms never shrink", PlantedInTerms.TermsNeverShrink::new, "RestIsIdle",
                        withGrace(0, operate(0, Act.MAINTAIN), operate(500, Act.END_MAINTENANCE))),
                new Planted("asked for without a lease", PlantedInTerms.AskedForWithoutALease::new,
                        "GivenBackUnderLease", withGrace(3000, strike(0, 1500, Reaction.CUT))),
                new Planted("what is free is given back", PlantedInTerms.GivenBackIfFree::new,
                        "ThawedOnlyIfUnclaimed",
                        withGrace(0, strike(0, 3500, Reaction.CUT), operate(2200, Act.STOP))),
                new Planted("a paused resource is probed", PlantedInTerms.PausedIsProbed::new,
                        "HealthyIsLeftAlone",
                        withGrace(0, new Trouble.Operation(at(0), Act.STANDBY, OTHER),
                                new Trouble.Operation(at(0), Act.STANDBY, new NodeName("n3")),
                                strike(500, 2000, Reaction.CUT))));
    }

    static Stream<Planted> bugsThatHarm() {
        var blackout = new Trouble.Blackout(at(500), millis(4000));
        var slowStops = new Trouble.BadAgents(at(0), millis(6000), OWNER, AgentBehaviour.Defect.SLOW);
        var watchdog = new GraceSetup(GraceSetup.Release.NEWEST, new TreeSet<>(List.of(OWNER)),
                new TreeSet<>(), List.of());
        return Stream.of(
                new Planted("the grace is ignored", PlantedInPatience.GraceIgnored::new, "HealthyIsLeftAlone",
                        withGrace(3000, strike(0, 1500, Reaction.CUT))),
                new Planted("killed instead of paused", PlantedInPatience.KilledInsteadOfPaused::new,
                        "HealthyIsLeftAlone", withGrace(0, blackout)),
                new Planted("every stop is hurried", PlantedInPatience.EveryStopIsHurried::new,
                        "StopsAreNotCutShort",
                        new Story(FENCED, GraceSetup.DEFAULT.with(GraceSetup.quorumGrace(2000))
                                .with(GraceSetup.defaultGrace(1000)), List.of(slowStops, blackout))),
                new Planted("fenced at once", PlantedInPatience.FencedAtOnce::new, "GracesAreKept",
                        new Story(FENCED, GraceSetup.DEFAULT, List.of(strike(0, 3000, Reaction.CUT)))),
                new Planted("reset at once", PlantedInPatience.ResetAtOnce::new, "GracesAreKept",
                        new Story(new FencingSetup(List.of(), new TreeSet<>(), UNKILLABLE), watchdog,
                                List.of(blackout))),
                new Planted("maintenance is ignored", PlantedInPatience.MaintenanceIgnored::new,
                        "UnmanagedIsLeftAlone", withGrace(0, operate(0, Act.MAINTAIN), blackout)),
                new Planted("elections are left to Raft", PlantedInPatience.ElectionsAreLeftToRaft::new,
                        "HealsInTime",
                        withGrace(0,
                                new Trouble.Strike(at(0), millis(50), Trouble.Target.LEADER,
                                        Reaction.RESTART_DAEMON))),
                new Planted("a closing is overlooked", PlantedInPatience.ClosingIsOverlooked::new,
                        "HealsInTime|HealthyIsLeftAlone",
                        withGrace(0, stallsWithARenewalWaiting())),
                new Planted("nothing is resumed", PlantedInPatience.NothingIsResumed::new, "HealsInTime",
                        withGrace(0, new Trouble.Blackout(at(0), millis(1000)))));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "{0}")
    @MethodSource({"bugsOfTerms", "bugsThatHarm"})
    void aPlantedBugIsFoundByItsInvariant(Planted planted) {
        var found = LongStream.rangeClosed(1, SEEDS).mapToObj(planted.story()::scenario)
                .filter(scenario -> ScenarioRunner.run(scenario, planted.seams().get(), Trace.Reader.NOBODY)
                        .broken()
                        .matches(planted.invariants()))
                .findFirst();

        assertThat(found).as("%s within %d seeds", planted, SEEDS).isPresent();
        assertThat(ScenarioRunner.run(found.orElseThrow(), Trace.Reader.NOBODY).violation())
                .as("without the bug").isEmpty();
    }

    /** Each join begins the graces anew, so a node that can only reach the log must not join. */
    @Test
    void aNodeWithoutHeartbeatsDoesNotPutOffItsTakeover() {
        var trace = ScenarioRunner
                .run(withGrace(1500, heartbeatsCut(0, 6000)).scenario(1), Trace.Reader.SOMEBODY)
                .trace();

        assertThat(trace)
                .filteredOn(line -> line.contains("ACTIVE db") || line.contains("the faults are over"))
                .element(1).asString().contains("ACTIVE db").doesNotContain(" n1 ");
    }

    @Test
    void aWatchdogResetsANodeWhoseStopHangsBeforeTheTakeover() {
        var graces = new GraceSetup(GraceSetup.Release.NEWEST, new TreeSet<>(List.of(OWNER)), new TreeSet<>(),
                List.of(GraceSetup.defaultGrace(0)));
        var story = new Story(new FencingSetup(List.of(), new TreeSet<>(), UNKILLABLE), graces,
                List.of(strike(0, 12_000, Reaction.HANGING_AGENTS), strike(0, 12_000, Reaction.CUT)));

        var results = LongStream.rangeClosed(1, 4).mapToObj(story::scenario)
                .map(scenario -> ScenarioRunner.run(scenario.lasting(Duration.ofSeconds(12)),
                        Trace.Reader.NOBODY))
                .toList();

        assertThat(results).allMatch(result -> result.violation().isEmpty())
                .anyMatch(result -> result.happenings().of(FaultEffect.RESET) > 0);
    }

    private static Story withGrace(long millis, Trouble... troubles) {
        return new Story(FencingSetup.NONE, GraceSetup.DEFAULT.with(GraceSetup.defaultGrace(millis)),
                List.of(troubles));
    }

    /** Each ends after the lease that the guardian knows, and before the one that waits for the loop. */
    private static Trouble[] stallsWithARenewalWaiting() {
        return Stream.concat(Stream.of(new Trouble.SlowLoop(at(0), millis(6000), OWNER, millis(90))),
                LongStream.range(1, 8).mapToObj(each -> strike(each * 730, 200, Reaction.STOP_DAEMON)))
                .toArray(Trouble[]::new);
    }

    /** The owner still applies the log. */
    private static Trouble heartbeatsCut(long from, long length) {
        return new Trouble.Cut(at(from), millis(length), List.of(Network.Kind.DATAGRAM),
                Stream.of(OTHER, new NodeName("n3"))
                        .flatMap(other -> Stream.of(new Network.Way(OWNER, other),
                                new Network.Way(other, OWNER)))
                        .toList());
    }

    /** The owner can still submit to the log, and hears nothing from it. */
    private static Trouble logCut(long from) {
        return new Trouble.Cut(at(from), millis(5000), List.of(Network.Kind.STREAM),
                List.of(new Network.Way(OTHER, OWNER), new Network.Way(new NodeName("n3"), OWNER)));
    }

    /** The owner applies nothing for a second. */
    private static Trouble lag(long from) {
        return new Trouble.LaggingReplica(at(from), millis(6000), OWNER, millis(1000));
    }

    private static Trouble strike(long from, long length, Reaction reaction) {
        return new Trouble.Strike(at(from), millis(length), Trouble.Target.ACTIVE, reaction);
    }

    private static Trouble operate(long from, Act act) {
        return new Trouble.Operation(at(from), act, OTHER);
    }

    private static long at(long millis) {
        return Scenario.BOOT + millis(millis);
    }

    private static long millis(long millis) {
        return millis * 1_000_000;
    }
}
