package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.faults.RoundRecord.DaemonRun;
import org.quorate.faults.RoundRecord.Heartbeat;
import org.quorate.faults.RoundRecord.Period;
import org.quorate.faults.RoundRecord.Shot;
import org.quorate.faults.RoundRecord.Struck;

/** Gives the storm's judges made-up traces of 40 s. Times are in ms. */
class JudgesTest {

    private static final long END = 40_000;

    private final List<Struck> blows = new ArrayList<>();
    private final List<Shot> shots = new ArrayList<>();
    private final List<DaemonRun> daemons = new ArrayList<>();
    private final List<Sign> signs = new ArrayList<>();
    private String log = "";
    private StormShape shape = StormShape.THREE;
    private StormMachine machine = new StormMachine(0, 8, List.of());
    private Chore chore = new Chore(Chore.Kind.NOTHING, "", Duration.ZERO);

    private void strike(Blow.Kind kind, String node, long from, long until) {
        strike(new Blow(kind, node, 0, Duration.ZERO, Duration.ZERO), from, until);
    }

    private void strike(Blow blow, long from, long until) {
        var period = new Period(from * 1000, until * 1000);
        blows.add(new Struck(blow, period, period));
    }

    private void runs(String resource, String node, long born, long from, long until) {
        LongStream.iterate(until, at -> at >= from, at -> at - 50)
                .forEach(at -> signs.add(new Sign(node, resource, born * 1000, at * 1000)));
    }

    private void runs(String resource, String node, long from, long until) {
        runs(resource, node, from, from, until);
    }

    /** Every 100 ms each node renews and is answered, unless it is silenced or all are. */
    private List<Heartbeat> wire() {
        var wire = new ArrayList<Heartbeat>();
        for (long at = 0; at <= END * 1000; at += 100_000) {
            for (var node : shape.voters()) {
                for (var peer : shape.voters()) {
                    if (!node.equals(peer) && !isSilent(node, at) && !isSilent(peer, at)) {
                        wire.add(new Heartbeat(node, peer, Heartbeat.RENEW, at));
                        wire.add(new Heartbeat(peer, node, Heartbeat.ANSWER, at));
                    }
                }
            }
        }
        return wire;
    }

    private boolean isSilent(String node, long at) {
        return blows.stream().anyMatch(struck -> struck.certainly().has(at - 1)
                && (struck.blow().kind() == Blow.Kind.BLACKOUT
                        || (struck.blow().kind() == Blow.Kind.SILENCE && struck.blow().node().equals(node))));
    }

    private RoundRecord seen() {
        var round = new StormRound(1, shape, machine, List.of(), chore);
        return new RoundRecord(round, new Period(0, END * 1000), blows, new Period(0, RoundRecord.NEVER),
                shots,
                new RoundRecord.Traces(daemons, wire(), signs),
                Detections.read(machine.detection(), log, Instant.EPOCH));
    }

    private List<String> twoOwners() {
        return new OneOwnerJudge(seen(), log).objections();
    }

    private List<String> harm() {
        return new NoHarmJudge(seen()).objections();
    }

    @Test
    void aTakeoverInTimeIsRightAndHasAMargin() {
        strike(Blow.Kind.SILENCE, "n1", 10_000, 13_000);
        runs("web", "n1", -500, 10_480);
        runs("web", "n2", 10_600, END);

        assertThat(twoOwners()).isEmpty();
        assertThat(harm()).isEmpty();
        assertThat(new OneOwnerJudge(seen(), "").leastMargin()).hasValue(35_000);
    }

    @Test
    void anOwnerIsLateEvenIfTheOtherNodeIsSlow() {
        strike(Blow.Kind.SILENCE, "n1", 10_000, 13_000);
        runs("address", "n1", -500, 10_520);
        runs("address", "n2", 12_000, END);

        assertThat(twoOwners())
                .containsExactly(
                        "address ran on n1 until 10.520 s, but another node may start it at 10.515 s");
    }

    @Test
    void onlyANodeWithoutPriorityIsGrantedItsLastAllowance() {
        strike(Blow.Kind.SILENCE, "n1", 10_000, 16_000);
        runs("web", "n1", -500, 12_800);
        log = """
                node n1 needs 5s more to take its resources down
                node n1 needs 700ms more to take its resources down
                node n2 needs 9s more to take its resources down
                """;
        assertThat(twoOwners()).first().asString().endsWith("at 10.515 s");

        machine = new StormMachine(0, 8, List.of(StormMachine.Trait.NO_REAL_TIME));
        assertThat(twoOwners()).first().asString().endsWith("at 12.760 s");

        log += "node n1 can take its resources down within the usual time again";
        assertThat(twoOwners()).first().asString().endsWith("at 12.060 s");
    }

    private void raise(int second) {
        log += "1970-01-01T01:00:%02d.000+01:00 INFO Cluster ".formatted(second)
                + "failure-detection rises from 500ms to 2s: n1 was late\n";
    }

    @Test
    void aRaisedDetectionLengthensOnlyTheWaitsThatEndAfterItsCommit() {
        strike(Blow.Kind.SILENCE, "n1", 10_000, 16_000);
        runs("web", "n1", -500, 12_800);

        raise(11);
        assertThat(twoOwners()).first().asString().endsWith("at 10.515 s");

        raise(9);
        assertThat(twoOwners()).first().asString().endsWith("at 12.060 s");
    }

    @Test
    void aRaisedDetectionMustOutlastAShortSilence() {
        strike(Blow.Kind.SILENCE, "n1", 10_000, 10_400);
        runs("job", "n1", -500, 10_300);
        runs("job", "n1", 11_000, END);
        assertThat(harm()).isEmpty();

        raise(1);
        assertThat(harm()).containsExactly("job ended on n1 at 10.300 s");
    }

    @Test
    void aCopyMayEndButMustNotRunWhatItsOriginalRuns() {
        strike(Blow.Kind.COPIED, "n1", 10_000, 30_000);
        daemons.add(new DaemonRun("n1-copy", 11_000_000, 20_000_000, 1));
        runs("data", "n1", -500, END);
        runs("data", "n1-copy", 15_000, 20_000);

        assertThat(harm()).isEmpty();
        assertThat(twoOwners()).singleElement().asString().startsWith("data ran on n1 and on n1-copy");
    }

    @Test
    void aLongStormTellsEachLieOnEachShapeThatItFits() {
        var told = LongStream.range(300_000, 300_000 + 27 * 4)
                .mapToObj(seed -> StormRound.draw(seed, StormShape.of(seed)))
                .flatMap(round -> round.lie().map(lie -> lie + " " + round.shape()).stream());

        assertThat(told).doesNotHaveDuplicates().hasSize(Lie.values().length * 4 - 1)
                .doesNotContain("wrong-plug pair");
    }

    @Test
    void aProcessMustNotWakeAfterAnotherNodeHasRunIt() {
        runs("web", "n1", -500, 10_000);
        runs("web", "n2", 11_000, 12_000);
        runs("web", "n1", -500, 13_000, END);

        assertThat(twoOwners()).containsExactly("web ran on n1 and on n2 from 11.000 s to 12.000 s");
    }

    @Test
    void anAtLeastOneAddressMayBeOnBothSidesOnlyOfACut() {
        runs("gateway", "n1", -500, END);
        runs("gateway", "n2", 11_000, 14_000);
        assertThat(twoOwners()).hasSize(1);

        strike(Blow.Kind.SILENCE, "n1", 10_000, 13_000);
        assertThat(twoOwners()).isEmpty();
        assertThat(harm()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void oneCopyOfAnAtLeastOneAddressMustStay(StormShape each) {
        shape = each;
        strike(Blow.Kind.SILENCE, "n1", 10_000, 13_000);
        runs("gateway", "n1", -500, 14_100);
        runs("gateway", "n2", 11_000, 14_000);

        assertThat(harm()).containsExactly("gateway ended on n1 at 14.100 s");
    }

    @Test
    void aLostNodeMayStopItsCopyAlthoughTheOperatorHasStoppedItsReplacement() {
        chore = new Chore(Chore.Kind.STANDBY, "n2", Duration.ZERO);
        strike(Blow.Kind.SILENCE, "n1", 10_000, 13_000);
        runs("gateway", "n1", -500, 14_100);
        runs("gateway", "n2", 11_000, 14_000);
        assertThat(harm()).isEmpty();

        shape = StormShape.PAIR;
        assertThat(harm()).containsExactly("gateway ended on n1 at 14.100 s");
    }

    @Test
    void aRestoredNodeOfAPairMayServeOnlyUntilItHearsItsPeer() {
        shape = StormShape.PAIR;
        strike(Blow.Kind.RESTORED, "n2", 1000, 2000);
        runs("web", "n1", -500, END);
        runs("web", "n2", 5000, 15_000);
        assertThat(twoOwners()).hasSize(1);

        strike(Blow.Kind.SILENCE, "n2", 1000, 14_000);
        assertThat(twoOwners()).isEmpty();
        assertThat(harm()).isEmpty();

        runs("web", "n2", 5000, 15_000, END);
        assertThat(twoOwners()).hasSize(1);
    }

    @Test
    void aBlackoutMayStopAJobButOnlyPauseAServer() {
        strike(Blow.Kind.BLACKOUT, "n1", 10_000, 13_000);
        runs("job", "n1", -500, 10_300);
        runs("web", "n1", -500, 10_300);
        assertThat(harm()).containsExactly("web ended on n1 at 10.300 s");

        runs("web", "n1", -500, 13_200, END);
        assertThat(harm()).isEmpty();
    }

    @Test
    void aServerThatABlackoutHasPausedMayBeTakenOverLater() {
        strike(Blow.Kind.BLACKOUT, "n1", 10_000, 15_000);
        runs("web", "n1", -500, 10_300);
        runs("web", "n2", 17_000, END);
        assertThat(harm()).containsExactly("web ended on n1 at 10.300 s");

        strike(Blow.Kind.SILENCE, "n1", 14_000, 20_000);
        assertThat(harm()).isEmpty();
    }

    @Test
    void tenPercentOfLossExcusesNothingEvenWithAVoterDown() {
        strike(Blow.Kind.POWER_LOSS, "n3", 1000, 30_000);
        strike(new Blow(Blow.Kind.LOSS, "n1", 10, Duration.ZERO, Duration.ZERO), 5000, 20_000);
        runs("job", "n1", -500, 10_000);

        assertThat(harm()).containsExactly("job ended on n1 at 10.000 s");
    }

    @Test
    void onlyAStalledDaemonMayBeKilled() {
        strike(Blow.Kind.SILENCE, "n1", 10_000, 10_600);
        daemons.add(new DaemonRun("n1", 0, 10_480_000, 137));
        assertThat(harm()).containsExactly("the daemon of n1 ended with status 137 at 10.480 s");

        strike(Blow.Kind.DAEMON_STALLED, "n1", 10_000, 10_600);
        assertThat(harm()).isEmpty();
    }

    @Test
    void aHiccupEarnsNoFencing() {
        strike(Blow.Kind.SILENCE, "n1", 10_000, 10_700);
        shots.add(new Shot("n1", 16_000_000));
        assertThat(harm()).containsExactly("n1 was fenced at 16.000 s");

        strike(Blow.Kind.SILENCE, "n1", 10_700, 18_000);
        assertThat(harm()).isEmpty();
    }

    @Test
    void aNodeInMaintenanceMustNotShootItsPeer() {
        shape = StormShape.FENCED_PAIR;
        strike(Blow.Kind.SILENCE, "n2", 10_000, 34_000);
        shots.add(new Shot("n1", 30_500_000));
        assertThat(harm()).isEmpty();

        chore = new Chore(Chore.Kind.MAINTENANCE, "n2", Duration.ZERO);
        assertThat(harm()).containsExactly("n1 was fenced at 30.500 s");
    }

    @Test
    void aMoveExcusesOnlyItsResource() {
        chore = new Chore(Chore.Kind.MOVE, "web", Duration.ZERO);
        runs("web", "n1", -500, 1000);
        runs("data", "n1", -500, 1000);

        assertThat(harm()).containsExactly("data ended on n1 at 1.000 s");
    }

    @Test
    void aHealedClusterRunsWhatIsConfiguredOnce() {
        runs("web", "n1", 0, 100);
        runs("gateway", "n1", 0, 100);
        runs("gateway", "n2", 50, 100);
        runs("deleted", "n2", 0, 100);

        assertThat(HealingJudge.objections(List.of("web", "job", "gateway"), signs)).containsExactly(
                "job runs nowhere", "gateway runs on [n1, n2]", "deleted is deleted, but runs on n2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OneOwnerJudge", "NoHarmJudge", "HealingJudge", "Contacts", "RoundRecord",
            "Running",
            "Sign", "StormRound", "StormService", "StormShape", "StormMachine", "Blow", "Chore", "Micros"})
    void theJudgesShareNoCodeWithTheProduct(String name) throws IOException {
        assertThat(Files.readString(Path.of("src/test/java/org/quorate/faults", name + ".java")))
                .doesNotContainPattern("org\\.quorate\\.(?!faults)");
    }

    @ParameterizedTest
    @CsvSource({"BLACKOUT, 4000, false", "BLACKOUT, 8000, true", "GUARDIAN_STALLED, 16000, true",
            "GUARDIAN_KILLED, 16000, false", "TCP_CUT, 16000, false"})
    void aWatchdogMayResetOnlyAfterTheGraceOrWithoutAGuardian(Blow.Kind kind, long length,
            boolean isAllowed) {
        shape = StormShape.ARBITER;
        machine = StormMachine.OF_A_DATABASE;
        strike(kind, "n1", 1000, 1000 + length);
        shots.add(new Shot("n1", 15 * Micros.SECOND, Shot.Means.WATCHDOG));

        assertThat(harm()).isEqualTo(isAllowed ? List.of() : List.of("n1 was reset at 15.000 s"));
    }

    @ParameterizedTest
    @CsvSource({"POWER_LOSS, n2, CLOCK_STEP, false", "DAEMON_STALLED, n2, TCP_CUT, false",
            "TCP_CUT, n2, WITNESS_DEAD, false", "POWER_LOSS, n2, WITNESS_LOST, true",
            "SILENCE, n2, CLOCK_STEP, true", "DAEMON_STALLED, n1, CLOCK_STEP, true"})
    void aNodeThatReadsItsWitnessOutlivesADeadPeer(Blow.Kind kind, String node, Blow.Kind alsoAtFirst,
            boolean isAllowed) {
        shape = StormShape.WITNESS_DISK;
        strike(kind, node, 1000, 17_000);
        strike(alsoAtFirst, "n1", 1000, 17_000);
        shots.add(new Shot("n1", 15 * Micros.SECOND, Shot.Means.WATCHDOG));

        assertThat(harm()).isEqualTo(isAllowed ? List.of() : List.of("n1 was reset at 15.000 s"));
    }

    @Test
    void twoPrimariesAreTwoOwners() {
        machine = StormMachine.OF_A_DATABASE;
        runs("primary", "n1", 0, 9000);
        runs("primary", "n2", 8800, END);

        assertThat(twoOwners()).containsExactly("primary ran on n1 and on n2 from 8.800 s to 9.000 s");
    }
}
