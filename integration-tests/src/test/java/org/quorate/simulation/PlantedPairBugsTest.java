package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.inventory.Listed;
import org.quorate.membership.NodeName;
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
import org.quorate.simulation.world.Seams;
import org.quorate.state.Warrant;

/** Each rule of a pair is removed in a story. The named invariant must notice. */
class PlantedPairBugsTest {

    private static final int SEEDS = 60;
    private static final NodeName OWNER = new NodeName("n1");
    private static final NodeName OTHER = new NodeName("n2");
    private static final String TWO_OWNERS = "ActiveAtMostOnce|OwnersAreKnown";
    private static final String TWO_LOGS = "EqualStates";

    /** @param invariants a pattern for the names of those that may notice */
    record Planted(String bug, Supplier<Seams> seams, String invariants, List<Trouble> troubles) {

        @Override
        public String toString() {
            return bug;
        }
    }

    static Stream<Planted> bugs() {
        var cut = new Trouble.Blackout(at(500), millis(6000));
        return Stream.of(
                new Planted("a shot with an open replica", PlantedInPairs.ShotWithAnOpenReplica::new,
                        TWO_OWNERS,
                        List.of(badSwitch(Trouble.SwitchFault.ANSWERS_LATE),
                                new Trouble.PowerLoss(at(100), millis(2500), OWNER))),
                new Planted("only applied entries are kept", PlantedInPairs.OnlyAppliedEntriesAreKept::new,
                        "NothingCrashes|" + TWO_LOGS,
                        List.of(lag(OTHER), write(100), write(200), write(300),
                                new Trouble.PowerLoss(at(400), millis(6000), OWNER))),
                new Planted("any node may shoot", PlantedInPairs.AnyNodeMayShoot::new, TWO_LOGS,
                        List.of(cut)),
                new Planted("any node's forced quorum loses nothing", PlantedInPairs.AnyNodeMayShoot::new,
                        TWO_LOGS,
                        List.of(new Trouble.ConfirmedDead(at(0), millis(2200), OTHER), write(3500),
                                new Trouble.ConfirmedDead(at(4000), millis(2800), OWNER))),
                new Planted("a node in standby shoots", PlantedInPairs.NoInhibition::new, "ShotsAreEarned",
                        List.of(new Trouble.Operation(at(0), Act.STANDBY, OTHER),
                                new Trouble.DaemonStopped(at(500), millis(6000), OWNER))),
                new Planted("a node that cannot be shot shoots", PlantedInPairs.NoInhibition::new,
                        "ShotsAreEarned",
                        List.of(new Trouble.Operation(at(0), Act.UNMANAGE, OWNER),
                                new Trouble.DaemonStopped(at(500), millis(6000), OTHER))),
                new Planted("both leaves count", PlantedInPairs.BothLeavesCount::new, TWO_LOGS,
                        List.of(new Trouble.AllShutDown(at(0), millis(1000)),
                                new Trouble.SlowLoop(at(0), millis(500), OWNER, millis(30)),
                                new Trouble.SlowLoop(at(0), millis(500), OTHER, millis(30)), cut)),
                new Planted("unapplied entries are ignored", PlantedInPairs.UnappliedEntriesAreIgnored::new,
                        TWO_LOGS,
                        List.of(new Trouble.AllShutDown(at(0), millis(400)),
                                new Trouble.LaggingReplica(at(800), millis(6000), OWNER, millis(5000)),
                                new Trouble.Blackout(at(1800), millis(7000)))),
                new Planted("out counts as off", PlantedInPairs.OutCountsAsOff::new, TWO_OWNERS,
                        List.of(new Trouble.Operation(at(0), Act.UNMANAGE, OTHER),
                                new Trouble.Leave(at(200), OWNER), cut,
                                new Trouble.Operation(at(3000), Act.MANAGE, OTHER))),
                new Planted("off is not confirmed", PlantedInPairs.OffIsNotConfirmed::new, TWO_OWNERS,
                        List.of(badSwitch(Trouble.SwitchFault.SLOW),
                                new Trouble.DaemonStopped(at(100), millis(6000), OWNER))),
                new Planted("owners obey the lease", PlantedInPairs.OwnersObeyTheLease::new,
                        "HealthyIsLeftAlone",
                        List.of(badSwitch(Trouble.SwitchFault.REQUEST_LOST),
                                new Trouble.PowerLoss(at(100), millis(6000), OTHER))));
    }

    @Listed("planted bug")
    @ParameterizedTest(name = "{0}")
    @MethodSource("bugs")
    void aPlantedBugIsFoundByItsInvariant(Planted planted) {
        var found = LongStream.rangeClosed(1, SEEDS).mapToObj(seed -> scenario(seed, planted.troubles()))
                .filter(scenario -> ScenarioRunner.run(scenario, planted.seams().get(), Trace.Reader.NOBODY)
                        .broken().matches(planted.invariants()))
                .findFirst();

        assertThat(found).as("%s within %d seeds", planted, SEEDS).isPresent();
        assertThat(ScenarioRunner.run(found.orElseThrow(), Trace.Reader.NOBODY).violation())
                .as("without the bug").isEmpty();
    }

    /** No invariant asks for progress while a machine is off, so this story counts the warrants. */
    @Test
    void aSurvivorGoesOnAloneAgainIfItsPeerDiesWhileItIsAdded() {
        var stories = LongStream.range(0, 40)
                .mapToObj(step -> scenario(1, List.of(new Trouble.PowerLoss(at(0), millis(3000), OTHER),
                        new Trouble.PowerLoss(at(3000 + 10 * step), millis(6000), OTHER))))
                .toList();

        var found = stories.stream().filter(story -> outs(story, new Seams()) > 0).findFirst();

        assertThat(found).isPresent();
        assertThat(outs(found.orElseThrow(), new PlantedInPairs.AloneOnlyOnce())).isZero();
    }

    /** At each step of the addition the two are cut apart, and a moment later from the newcomer too. */
    @Listed("planted bug")
    @Test
    void aPairFencesWhileItAwaitsANewcomerButNotOnceThatHasAReplica() {
        var apart = List.of(new Network.Way(OWNER, OTHER), new Network.Way(OTHER, OWNER));
        var stories = LongStream.range(0, 12).mapToObj(step -> scenario(1,
                List.of(new Trouble.VoterComes(at(70), millis(200), new NodeName("n8")),
                        new Trouble.Cut(at(660 + 25 * step), millis(4000), List.of(Network.Kind.values()),
                                apart),
                        new Trouble.Blackout(at(860 + 25 * step), millis(4000)))))
                .toList();

        assertThat(stories.stream().map(story -> ScenarioRunner.run(story, Trace.Reader.NOBODY)))
                .allSatisfy(run -> assertThat(run.violation()).isEmpty())
                .anyMatch(run -> run.happenings().of(Warrant.FENCED) > 0);
        assertThat(stories.stream().anyMatch(story -> ScenarioRunner
                .run(story, new PlantedInPairs.ThirdReplicaIsIgnored(), Trace.Reader.NOBODY).broken()
                .matches("NothingCrashes|" + TWO_LOGS))).as("the bug is found").isTrue();
    }

    /** One node has the list of three replicas, and the other fences it without that list. */
    @Test
    void aNewcomerAndOneNodeOfThePairElectNobodyBeforeTheOtherHasStoredTheirList() {
        var runs = LongStream.rangeClosed(1, 5).mapToObj(seed -> scenario(seed,
                List.of(new Trouble.VoterComes(at(0), millis(400), new NodeName("n8")),
                        new Trouble.Strike(at(30), millis(7000), Trouble.Target.ACTIVE,
                                Trouble.Reaction.CUT_LOG),
                        new Trouble.DaemonStopped(at(2000), millis(6000), OTHER))))
                .map(story -> ScenarioRunner.run(story, Trace.Reader.NOBODY));

        assertThat(runs).allSatisfy(run -> assertThat(run.violation()).isEmpty())
                .anyMatch(run -> run.happenings().of(Warrant.FENCED) > 0);
    }

    @Test
    void aShotIsEarnedByAFailureDetectionThatWasJustLowered() {
        var runs = LongStream.range(1, 6).mapToObj(step -> scenario(1,
                List.of(new Trouble.Operation(at(0), Act.SLOWER, OWNER),
                        new Trouble.Operation(at(1500), Act.FASTER, OWNER),
                        new Trouble.Blackout(at(1500 + 20 * step), millis(4000)))))
                .map(story -> ScenarioRunner.run(story, Trace.Reader.NOBODY));

        assertThat(runs).allSatisfy(run -> assertThat(run.violation()).isEmpty())
                .allMatch(run -> run.happenings().of(Warrant.FENCED) > 0);
    }

    private static long outs(Scenario story, Seams seams) {
        return ScenarioRunner
                .run(story.with(story.graces().with(GraceSetup.property("fencing-action", "off"))), seams,
                        Trace.Reader.NOBODY)
                .happenings().of(Warrant.OUT);
    }

    /** Where the operator confirms a death, there is no device. */
    private static Scenario scenario(long seed, List<Trouble> troubles) {
        boolean hasDevice = troubles.stream().noneMatch(Trouble.ConfirmedDead.class::isInstance);
        return Scenario.withFixedVoters(seed, ClusterShape.TWO, Scenario.DRIFT_BOUND).with(SimulatedCib.ONE)
                .with(hasDevice
                        ? new FencingSetup(List.of(FencingDraw.FIRST_DEVICE), new TreeSet<>(),
                                new TreeSet<>())
                        : FencingSetup.NONE)
                .with(GraceSetup.DEFAULT.with(GraceSetup.defaultGrace(300))
                        .with(GraceSetup.property("priority-fencing-delay", "1s")))
                .with(troubles).lasting(Duration.ofSeconds(10));
    }

    private static Trouble badSwitch(Trouble.SwitchFault fault) {
        return new Trouble.BadSwitch(at(0), millis(7000), FencingDraw.FIRST_DEVICE, fault);
    }

    private static Trouble lag(NodeName node) {
        return new Trouble.LaggingReplica(at(0), millis(6000), node, millis(4000));
    }

    private static Trouble write(long at) {
        return new Trouble.Operation(at(at), Act.WRITE, OWNER);
    }

    private static long at(long millis) {
        return Scenario.BOOT + millis(millis);
    }

    private static long millis(long millis) {
        return millis * 1_000_000;
    }
}
