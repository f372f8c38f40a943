package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.inventory.Listed;
import org.quorate.state.Warrant;

/** The seeds of every build. {@code ./verify --seeds N} runs more. */
class SeedsSimulationTest {

    /** How often each kind of fault must take effect, over all seeds. */
    private static final int LEAST = 5;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void twoThousandSeedsPassAndEachFaultTakesEffect() throws InterruptedException {
        var out = new ByteArrayOutputStream();
        var search = new Search(SearchOptions.parse("--seeds", "2000", "--from", "1"),
                new PrintStream(out, true, StandardCharsets.UTF_8));

        int status = search.run();

        assertThat(status).as(out.toString(StandardCharsets.UTF_8)).isZero();
        assertThat(faults().filter(fault -> search.happenings().of(fault) < LEAST))
                .as("faults that took effect: %s", search.happenings()).isEmpty();
    }

    @Test
    void seedsOfPairsPassAndEachWarrantIsUsed() throws InterruptedException {
        var out = new ByteArrayOutputStream();
        var search = new Search(SearchOptions.parse("--seeds", "250", "--from", "1", "--nodes", "2"),
                new PrintStream(out, true, StandardCharsets.UTF_8));

        assertThat(search.run()).as(out.toString(StandardCharsets.UTF_8)).isZero();
        assertThat(List.of(Warrant.OUT, Warrant.FENCED, Warrant.CONFIRMED))
                .allMatch(warrant -> search.happenings().of(warrant) > 0);
    }

    /** Random faults end too soon for a reset. {@link PlantedGraceBugsTest} has a story with one. */
    private static Stream<Enum<?>> faults() {
        return Stream.of(
                FaultEffect.values(),
                AgentBehaviour.Defect.values(), Operator.Act.values(),
                Trouble.Moment.values(), Trouble.Reaction.values(), Trouble.Target.values(),
                SimulatedPowerSwitch.Fault.values()).<Enum<?>>flatMap(Arrays::stream)
                .filter(fault -> fault != FaultEffect.RESET);
    }

    /** Seeds that found a bug, in scenarios with fixed voters. The comment above a seed describes its bug. */
    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // The guardian killed later than the takeover waited, so a resource was active twice. In seed 16
            // the active node's daemon was paused with SIGSTOP.
            "3, 2+1", "16, 3", "82, 3",
            // The controller was woken just before its timer was due, and looped.
            "2, 3",
            // The wrong one of three monitors was cancelled. The action that waited for the cancel never ran.
            "15, 2+1", "27, 2+1",
            // Deadlock: a start waited for the probes of leftover resources. After a refresh, those waited
            // for the start.
            "911, 2+1",
            // A start was planned that did not wait for a new stop. Transitions then grew without end.
            "7, 2+1",
            // Simulator bug: a cut dropped a life's token, so that voter never counted.
            "2535, 2+1",
            // The result of a stop reached the log after that of the next start. The resource was then active
            // without the guardian's protection.
            "3008513, 2+1",
            // Simulator bug: a stop that began during the faults reported falsely after they had ended.
            "3009040, 3", "3013231, 2+1", "3027834, 3", "3045301, 2+1",
            // A node that had left kept asking to leave until it had applied its own leave.
            "3011383, 2+1", "3054376, 3",
            // Test bug: expiry was judged by another clock than the DC's.
            "912, 3"})
    void whatASeedOnceFoundStaysMended(long seed, String shape) {
        var scenario = Scenario.withFixedVoters(seed, ClusterShape.of(shape).orElseThrow(),
                Scenario.DRIFT_BOUND);

        staysMended(scenario);
    }

    /** Seeds that found a bug, in scenarios with voter changes and snapshots. */
    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // A node that left while it lagged behind the log resubmitted its leave after every answer.
            "33, 2+1",
            // A start that was carried over left the lost node a possible owner. That voter could never be
            // removed.
            "6000119, 3", "6500208, 3", "6500388, 3",
            // A fourth voter was added while one of three was down. The leader was cut off just after it
            // wrote the new replica list. The new voter could not vote yet, so no leader was elected and the
            // log stalled.
            "6500369, 3"})
    void whatASeedWithOtherVotersOnceFoundStaysMended(long seed, String shape) {
        staysMended(Scenario.withoutFencing(seed, ClusterShape.of(shape).orElseThrow(),
                Scenario.DRIFT_BOUND));
    }

    /** Seeds that found a bug, in scenarios with fencing. */
    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // A resource that may run on several nodes blocked the removal of a lost voter forever.
            "40000051, 2+1",
            // Simulator bug: a stop command was typed on a node that was about to leave.
            "41000536, 3",
            // Simulator bug: a resource that may run on several nodes was assumed to block a voter's removal.
            "50009413, 2+1",
            // A database survived its daemon. The new daemon's probe exited with 2 or 5, which counted as
            // stopped. Another node started the database without fencing.
            "57502214, 2+1",
            // Simulator bug: the guardian kept sleeping when its deadline moved earlier.
            "57302159, 2+1",
            // Simulator bug: the log counted as idle when it only lacked a majority.
            "57113292, 3",
            // Simulator bug: a new voter answered a replica under its former number.
            "51044359, 2+1",
            // Simulator bug: results were still delayed after the faults had ended.
            "58507521, 2+1",
            // The guardian killed a leftover resource and its probe, so it counted as failed on that node. A
            // failed stop elsewhere had blocked it, so nobody stopped it. The node's starts, planned restart
            // and leave waited for 20 minutes.
            "58521789, 2+1",
            // A late probe result erased a failure that a monitor had reported.
            "51024252, 3",
            // Simulator bug: a voter had left without its lease, and the operator never confirmed it dead.
            "982, 3",
            // A life's token arrived inside a snapshot, so that voter never counted again.
            "920018699, 2+1",
            // The start of a clone instance was mistaken for a probe of a promoted leftover.
            "101053, 2+1",
            // A resource was demoted although its dependent could not be stopped.
            "1780, 3",
            // A resource was demoted although its dependent group could not be stopped elsewhere.
            "1997, 2+1",
            // A resource was demoted although it was unknown whether its dependent ran.
            "3441, 2+1",
            // Simulator bug: every retry of a command was typed on a machine that was off.
            "30000035, 5"})
    void whatASeedWithFencingOnceFoundStaysMended(long seed, String shape) {
        staysMended(Scenario.withoutMigration(seed, ClusterShape.of(shape).orElseThrow(),
                Scenario.DRIFT_BOUND));
    }

    /** Seeds that found a bug, in scenarios with live migration and slow decisions. */
    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // The target of a live migration rebooted before its loss was noticed. The service arrived before
            // the new daemon had joined. After the join, the log did not list that node as a possible owner.
            "930004637, 2+1",
            // A monitor wrongly reported promoted, and its next success counted as a failure. So two failures
            // were counted as three.
            "930004472, 3",
            // Two demotions of one instance waited for a slow stop. Each decision then added one more
            // post-notification. Later both nodes were leaving, and a failed stop needed a cleanup.
            "932006793, 2+1",
            // A possible owner's slow stop counted as done. Each decision then added one more stop, for a
            // primitive and for an instance of a unique clone.
            "933009882, 3", "933005111, 2+1",
            // A fence device that was active twice had no stickiness. Decisions moved it back and forth, and
            // left out its start on the new node.
            "933017004, 3",
            // A start replaced the migrate_from of a target that was cut off from the log. The cluster then
            // relied on the target's guardian, which did not know that the service had arrived.
            "934007790, 3",
            // Simulator bug: a delayed standby command was committed after the operator had undone it.
            "934003819, 2+1",
            // After a failed stop, another instance of the clone was started on that node, and then
            // restarted by every decision.
            "934005946, 3"})
    void whatASeedOfAnyScenarioOnceFoundStaysMended(long seed, String shape) {
        staysMended(
                Scenario.withDefaultGraces(seed, ClusterShape.of(shape).orElseThrow(), Scenario.DRIFT_BOUND));
    }

    /** Seeds that found a bug, in scenarios with graces and pauses. */
    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // An address whose probe and stop had failed was paused. The resume started it beside its owner.
            "107, 2+1",
            // A service was restarted by hand in maintenance, and its monitor failed. When the maintenance
            // ended, its node confirmed short terms without looking for its processes.
            "317, 2+1",
            // A daemon never returned from a restart. The DC's wall clock was set back, so it waited on.
            "1281, 2+1",
            // The source of a migration was lost and came back. The target waited for its fencing for ever.
            "940002344, 3",
            // An instance was started without a lease, refused as too late, and counted as failed.
            "940002512, 3",
            // A group was stopped while the probe of the promoted instance that it needs was still running.
            "2612308025, 2+1",
            // A node was condemned before it had probed its resource. That started before the fencing.
            "2612411428, 3",
            // A node that was leaving was asked to restart, and did neither.
            "2612413835, 2+1",
            // A deadline passed while a daemon started. Its first orders came before the guardian woke.
            "2612601374, 3",
            // A node missed the state that gave its paused resource back. After a refresh it stayed paused.
            "2613035836, 3",
            // The best voters had their turns while their pre-votes, lost in a blackout, were still open.
            "2612916852, 3",
            // The lease returned while a resource was being paused, and its dependent was started at once.
            "2612917711, 2+1",
            // A promoted instance failed between a refresh and its probe, and was taken for unpromoted.
            "2612916245, 2+1",
            // A lost node came back while a takeover waited. Its stops were ordered after that takeover.
            "2613219311, 2+1",
            // A node that was to restart learned that it was lost, and exited during a demote.
            "2613222203, 2+1",
            // A new voter was never taken in after a node had gone on alone, because nobody greeted it.
            "6, 2",
            // Simulator bug: the grace of a node that never had a lease overflowed.
            "813, 2",
            // Simulator bug: the lost source of a migration needs fencing before it is replaced.
            "2613235557, 2+1",
            // Simulator bug: the operator never cleaned up after the failed stop of a fence device.
            "2613015171, 2+1",
            // Simulator bugs: a pause, and a deadline, were promised beside another possible owner.
            "2612905625, 2+1", "2612916569, 2+1",
            // A post-notification in flight was added again by every decision.
            "2613408469, 3",
            // A daemon that served without a majority restarted in the middle of a stop.
            "2613628823, 2+1",
            // Simulator bugs: a lease outlived its incarnation; a restart lengthened the quorum-grace; a new
            // voter was not upgraded; a resource that was found unexpectedly had a promise.
            "2612302387, 2+1", "2612304061, 2+1", "2612308073, 2+1", "2612301778, 3"})
    void whatASeedWithGracesOnceFoundStaysMended(long seed, String shape) {
        var scenario = Scenario.draw(seed, ClusterShape.of(shape).orElseThrow());

        assertThat(ScenarioRunner.run(scenario, Trace.Reader.NOBODY).violation()).isEmpty();
    }

    /** Seeds that found a bug around restarts, by hand or of a daemon, and late joins. */
    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // A lagging node missed its probe's result, which a refresh erased. Its start waited for good.
            "3213025174, 3",
            // A probe's result and an older examination came in one batch. The resource then needed fencing.
            "3513015166, 3",
            // Simulator bug: a pair's grace counted from a lease that a lagging node had not shortened yet.
            "3613014602, 3",
            // Two voters had raised their term while cut off. One candidate after the other failed on it.
            "3613044656, 3",
            // A primitive told its probe that it was promoted. Its healthy monitor then counted as failed.
            "3013015543, 2+1",
            // Simulator bug: a probe ended before the score that its agent had written was agreed.
            "3013009087, 2+1",
            // After a blackout, a follower deposed each new leader before that one's first heartbeat came.
            "2913058426, 3",
            // A hand-over failed, and the voters waited for the candidate whom they had refused.
            "2913058952, 3",
            // Simulator bug: the operator forced both nodes of a pair because a removed node was off.
            "2913073102, 3",
            // A lagging node saw the move of what it had paused. The stop waited for a monitor for good.
            "2812700299, 2+1",
            // A restart by hand and a refresh in maintenance. The node then promised to kill it, unchecked.
            "2812734766, 3",
            // Simulator bug: a stopped daemon committed a standby after the operator had last looked.
            "2812791683, 2+1",
            // Simulator bug: a stop was owed its time, although it held up one that another node may claim.
            "2812777124, 3",
            // A service started on a dependency that had failed, while a third node's daemon restarted.
            "2712323620, 3",
            // An instance that had been restarted by hand was demoted, and promoted again on short terms.
            "2712351409, 2+1",
            // Simulator bug: a move to a preferred node that joined late counted as harm.
            "2712344825, 2+1"})
    void whatASeedWithRestartsOnceFoundStaysMended(long seed, String shape) {
        whatASeedWithGracesOnceFoundStaysMended(seed, shape);
    }

    /** Seeds that found a bug, with {@code --migrating 1}. */
    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // All nodes shut down during a live migration. Nobody stopped the service on the target, which
            // left and was no possible owner any more. Seed 10786 has no graces.
            "10314, 3", "10786, 3", "11137, 2+1",
            // A service arrived, was restarted by hand in maintenance, and a start then promised to kill it.
            "3013006662, 3",
            // Maintenance ended during a start that then failed, after a restart by hand.
            "2712526242, 3",
            // Simulator bug: a service that had arrived had a promise, although the log asked for fencing.
            "2712531534, 3",
            // A service was restarted because another node may have had it. It then needed fencing for good.
            "11248, 3",
            // A node was asked to leave after it had announced a restart, and did neither.
            "11994, 3",
            // A node left in maintenance after a refresh, and was no owner of what it left running.
            "2612279817, 2+1",
            // The source's daemon restarted after migrate_to. Its probe and migrate_from then deadlocked.
            "2612270556, 3",
            // While the DC decided, actions ran that it dropped. It then stopped a group in no order.
            "2612273184, 3", "2613319073, 2+1",
            // The survivor of a pair shot the target, which booted and then received the service.
            "2613311877, 2",
            // A node started what followed a fencing whose result never reached the log.
            "2613528012, 2",
            // A lost node came back while a takeover waited. Its stops were ordered after that takeover.
            "2613209042, 3",
            // Simulator bug: the operator confirmed a target dead without turning it off.
            "2613018600, 3",
            // Simulator bug: the lease of a sole voter counted as a sign of its peer.
            "2613432264, 2",
            // Simulator bug: a node whose agent had lied about its stop counted as a migration's target.
            "2613604140, 3",
            // Simulator bug: it ran migrate_from after a stall past the deadline, which the daemon refuses.
            "2613728850, 3",
            // Simulator bug: a start that the death of its daemon had cut short counted as finished.
            "2613813847, 2+1",
            // Simulator bug: a demotion ended the excuse of a unique instance whose stop was a lie.
            "2613824345, 2+1",
            // Simulator bug: a start and a stop that both exit with 5 did not count as a stop.
            "2613836360, 3",
            // The lost source of a migration stays a possible owner until the next start, or confirm-dead.
            "2613872370, 3",
            // A voter that could not win took a doubled turn, and there was no DC for more than 2 s.
            "2613884601, 2+1",
            // Simulator bugs: a lie's instance was taken for the promoted one; "unmanaged" was read too late.
            "2613878689, 2+1", "2613884913, 2+1", "2613876776, 3",
            // Simulator bugs: an old promise outlived a new daemon's probe, or the escape of its service.
            "2613839828, 3", "2613839923, 2+1", "2613842483, 2+1", "2613847424, 3",
            // Simulator bugs: a target that was off was an owner; a withdrawn promise still counted.
            "2612275386, 3", "2612268411, 2+1"})
    void whatASeedWithMigrationOnceFoundStaysMended(long seed, String shape) {
        var scenario = Scenario.draw(seed, ClusterShape.of(shape).orElseThrow()).migrating();

        assertThat(ScenarioRunner.run(scenario, Trace.Reader.NOBODY).violation()).isEmpty();
    }

    /** Seeds that found a bug around a lost node, with {@code --migrating 1}. */
    @Listed("fixed seed")
    @ParameterizedTest(name = "{0} on {1} nodes")
    @CsvSource({
            // The source was declared lost with a lease. The target was stopped, and the service then came.
            "3013014177, 2+1", "3013054083, 2+1",
            // Simulator bug: an arrival that was started in place had a deadline before it had terms.
            "3313005513, 2+1",
            // Simulator bug: the stop that cleared an inactive possible owner counted as out of order.
            "3413035905, 2+1",
            // Deadlock: two lost targets each took the other for a source, and waited for its probe.
            "3413079774, 3",
            // A known limit: elections that failed while a voter was removed delay the next DC.
            "3213005352, 3"})
    void whatASeedWithMigrationAndALossOnceFoundStaysMended(long seed, String shape) {
        whatASeedWithMigrationOnceFoundStaysMended(seed, shape);
    }

    /** These seeds were found without graces. They must also pass with them. */
    private static void staysMended(Scenario scenario) {
        for (var graces : List.of(GraceSetup.OFF, GraceSetup.DEFAULT)) {
            assertThat(ScenarioRunner.run(scenario.with(graces), Trace.Reader.NOBODY).violation())
                    .as("%s", graces.release()).isEmpty();
        }
    }

    @Test
    void everyKindOfTroubleIsDrawn() {
        var kinds = new HashSet<Class<?>>();
        var defects = EnumSet.noneOf(AgentBehaviour.Defect.class);
        var acts = EnumSet.noneOf(Operator.Act.class);
        for (long seed = 1; seed <= 2000; seed++) {
            for (var trouble : Scenario.draw(seed, ClusterShape.THREE).troubles()) {
                kinds.add(trouble.getClass());
                if (trouble instanceof Trouble.BadAgents bad) {
                    defects.add(bad.defect());
                } else if (trouble instanceof Trouble.Operation operation) {
                    acts.add(operation.act());
                }
            }
        }

        assertThat(kinds).containsExactlyInAnyOrder(Trouble.class.getPermittedSubclasses());
        assertThat(defects).containsExactlyInAnyOrder(AgentBehaviour.Defect.values());
        assertThat(acts).containsExactlyInAnyOrder(Operator.Act.values());
    }
}
