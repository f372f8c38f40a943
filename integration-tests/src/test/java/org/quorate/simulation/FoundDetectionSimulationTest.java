package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.node.Delays;
import org.quorate.node.Now;
import org.quorate.simulation.environment.Trace;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.Trouble.Reaction;
import org.quorate.simulation.world.Seams;
import org.quorate.simulation.world.Site;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/** Clusters whose daemons report their stalls. In all other runs the failure detection is the operator's. */
class FoundDetectionSimulationTest {

    private static final int SEEDS = 6;
    private static final long NEVER = Long.MAX_VALUE;
    private static final String TWO_OWNERS = "ActiveAtMostOnce|ActiveUnderLease";

    /** Does for each simulated daemon what {@code DetectionKeeper} does for a real one. */
    private static class Finding extends Seams {

        private final Map<Site, Delays> delays = new HashMap<>();
        private final Map<Site, Long> reportedAt = new HashMap<>();
        private final Map<Site, Long> startedAt = new HashMap<>();
        /** For how long the first daemon that knew of a raise had run by then. */
        long raisedAfter = NEVER;

        @Override
        public MembershipEvent told(Site by, MembershipEvent event) {
            var own = delays.getOrDefault(by, Delays.startedAt(by.boot())).after(event, by.state(),
                    by.boot());
            delays.put(by, own);
            long age = by.boot() - startedAt.computeIfAbsent(by, Site::boot);
            if (raisedAfter == NEVER && by.state().configuration().foundDetection().isPresent()) {
                raisedAfter = age;
            }
            if (by.boot() > reportedAt.getOrDefault(by, 0L) + millis(200)) {
                own.report(by.state(), by.name(), new Now(by.wall(), by.boot())).ifPresent(report -> {
                    reportedAt.put(by, by.boot());
                    by.propose(report);
                });
            }
            return event instanceof MembershipEvent.NodeSilent
                    && own.awaitsRaise(by.state(), by.name(), by.boot())
                            ? new MembershipEvent.Notice("the raise comes first")
                            : event;
        }
    }

    /** The raise lengthens the leases, but the log goes on computing its waits from the property. */
    private static final class RaisedBehindTheWaits extends Finding {

        @Override
        public Applied apply(ClusterState before, long index, Command command) {
            var right = super.apply(before, index, command);
            if (command instanceof Command.StallsReported) {
                return new Applied(right.state().withResources(before.resources()).withNodes(before.nodes()),
                        right.outcome(), right.weight());
            }
            var blind = super.apply(with(before, Optional.empty()), index, command);
            return new Applied(with(blind.state(), before.configuration().foundDetection()), blind.outcome(),
                    blind.weight());
        }

        private static ClusterState with(ClusterState state, Optional<Duration> found) {
            return state.withCib(state.cib().supposing(state.configuration().withFoundDetection(found)));
        }
    }

    @Test
    void aRaiseThatLeavesTheWaitsAloneIsFound() {
        var found = LongStream.rangeClosed(1, SEEDS).mapToObj(FoundDetectionSimulationTest::lostAfterARaise)
                .filter(story -> run(story, new RaisedBehindTheWaits()).broken().matches(TWO_OWNERS))
                .findFirst();

        assertThat(found).isPresent();
        assertThat(run(found.orElseThrow(), new Finding()).violation()).as("without the bug").isEmpty();
    }

    @Test
    void nodesThatAreAlwaysLateCommitTheRaise() {
        for (long seed = 1; seed <= 3; seed++) {
            var seams = new Finding();
            var story = alwaysLate(seed);

            assertThat(run(story, seams).violation()).as("seed %d", seed).isEmpty();
            assertThat(seams.raisedAfter).as("seed %d", seed).isLessThan(story.chaos().toNanos());
        }
    }

    @Test
    void raisesAmongRandomTroublesBreakNoRule() {
        int raised = 0;
        for (long seed = 1; seed <= 2 * SEEDS; seed++) {
            var drawn = Scenario.draw(seed, seed % 2 == 0 ? ClusterShape.THREE : ClusterShape.TWO);
            var troubles = new ArrayList<>(drawn.troubles());
            troubles.addAll(twoStalls(new NodeName("n" + (1 + seed / 2 % 2)), seed * 200));
            var seams = new Finding();

            assertThat(run(drawn.with(troubles), seams).violation()).as("seed %d", seed).isEmpty();
            raised += seams.raisedAfter == NEVER ? 0 : 1;
        }
        assertThat(raised).isPositive();
    }

    /** The silence that makes a node lost outlasts any lease, so only an earlier loss needs the waits. */
    private static Scenario lostAfterARaise(long seed) {
        var troubles = new ArrayList<>(twoStalls(new NodeName("n3"), 0));
        for (var reaction : List.of(Reaction.STOP_DAEMON, Reaction.LOST_WITH_A_LEASE)) {
            troubles.add(new Trouble.Strike(Scenario.BOOT + millis(2500), millis(4000), Trouble.Target.ACTIVE,
                    reaction));
        }
        return quiet(seed, troubles).lasting(Duration.ofSeconds(7));
    }

    /** From its start, each daemon runs for a tenth of a second, and then stands still for longer than D. */
    private static Scenario alwaysLate(long seed) {
        var random = new Random(seed);
        var length = Duration.ofSeconds(40);
        var troubles = new ArrayList<Trouble>();
        for (var node : ClusterShape.THREE.machines().keySet()) {
            for (long at = 350L + random.nextInt(300); at + 900 < length.toMillis();) {
                long stall = random.nextLong(550, 900);
                troubles.add(new Trouble.DaemonStopped(millis(at), millis(stall), node));
                at += stall + random.nextLong(60, 120);
            }
        }
        return quiet(seed, troubles).lasting(length);
    }

    private static List<Trouble> twoStalls(NodeName node, long fromMs) {
        return List.of(new Trouble.DaemonStopped(Scenario.BOOT + millis(fromMs), millis(400), node),
                new Trouble.DaemonStopped(Scenario.BOOT + millis(fromMs + 1200), millis(400), node));
    }

    private static Scenario quiet(long seed, List<Trouble> troubles) {
        return Scenario.withFixedVoters(seed, ClusterShape.THREE, Scenario.DRIFT_BOUND).with(SimulatedCib.ONE)
                .with(troubles);
    }

    private static ScenarioRunner.Result run(Scenario scenario, Seams seams) {
        return ScenarioRunner.run(scenario, seams, Trace.Reader.NOBODY);
    }

    private static long millis(long ms) {
        return Duration.ofMillis(ms).toNanos();
    }
}
