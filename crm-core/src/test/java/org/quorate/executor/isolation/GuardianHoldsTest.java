package org.quorate.executor.isolation;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.executor.ExecutorFixture.awaitDeath;
import static org.quorate.executor.ExecutorFixture.isAlive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.SampleHolds;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.Guard;

/** Tests the guardian's deadline per resource. A stand-in process is the daemon that gives the orders. */
class GuardianHoldsTest {

    private static final Path SCRIPT = ExecutorFixture.REPOSITORY
            .resolve("crm-core/src/main/guardian/quorate-guardian");
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration PAST = Duration.ofSeconds(-1);

    private ExecutorFixture shop;
    private Path run;
    private Process daemon;
    private OrderFiles files;
    private Guardian guardian;
    private long web;
    private long db;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder, Tracking.CGROUPS);
        run = shop.settings.folders().run();
        web = shop.service("web");
        db = shop.service("db");
        daemon = new ProcessBuilder("sleep", "1000").start();
        guardian = Guardian.start(shop.settings, SCRIPT);
        files = OrderFiles.inherit(run, daemon.pid(),
                ProcessTable.stat(daemon.pid()).orElseThrow().startTicks());
    }

    @AfterEach
    void close() throws IOException {
        endGuardian();
        daemon.destroyForcibly();
        files.close();
        shop.close();
    }

    private void endGuardian() throws IOException {
        guardian.close();
        Posix.kill(guardian.pid());
        awaitDeath(guardian.pid());
    }

    private Inheritance restart() throws IOException {
        endGuardian();
        guardian = Guardian.start(shop.settings, SCRIPT);
        return guardian.inheritance();
    }

    private void awaitLog(String text) {
        await().pollInterval(Duration.ofMillis(10))
                .until(() -> Files.readString(run.resolve("guardian.log")).contains(text));
    }

    private void needsFreezer() {
        assumeTrue(shop.executor.pauses().obstacle().isEmpty(), "needs a writable cgroup v2");
    }

    @Test
    void killsWhatIsDueAndSparesTheDaemonThenGuardsTheRest() throws IOException {
        long unheld = shop.service("edge");
        var holds = Map.of("web", SampleHolds.of(Guard.STOP, ZERO), "db", SampleHolds.of(Guard.STOP, LONG));
        var orders = SampleHolds.orders(ZERO, holds);
        // An executor that knows of no deadline opens a killed resource again within a second.
        shop.executor.follow(orders);
        files.write(orders);

        awaitLog("gave up resources");
        assertThat(isAlive(web)).isFalse();
        assertThat(run.resolve("closed/web")).exists();
        assertThat(List.of(db, daemon.pid(), guardian.pid())).allMatch(ExecutorFixture::isAlive);
        files.write(SampleHolds.orders(LONG.negated(), holds));
        awaitDeath(db);
        daemon.destroyForcibly();
        awaitDeath(guardian.pid());
        assertThat(isAlive(unheld)).isTrue();
    }

    @Test
    void killsADaemonThatStandsStillWhileItOpensTheResource() throws IOException {
        Files.createFile(run.resolve("opening/web@" + daemon.pid() + "@"
                + ProcessTable.stat(daemon.pid()).orElseThrow().startTicks()));

        files.write(SampleHolds.orders(ZERO, Map.of("web", SampleHolds.of(Guard.STOP, ZERO))));

        awaitLog("gave up resources");
        assertThat(List.of(daemon.pid(), web)).noneMatch(ExecutorFixture::isAlive);
    }

    @Test
    void actsAtADeadlineThatWasPostponedWhileItSlept() throws IOException {
        var holds = Map.of("web", SampleHolds.of(Guard.STOP, ZERO));
        files.write(SampleHolds.orders(Duration.ofMillis(1200), holds));
        var postponed = SampleHolds.orders(Duration.ofMillis(1700), holds);

        files.write(postponed);

        awaitDeath(web);
        assertThat(Posix.bootTime().toNanos()).isGreaterThanOrEqualTo(postponed.base());
    }

    @Test
    void aHeldOverResourceIsDueAtItsCapWhateverTheBase() throws IOException {
        var capped = new Hold(SampleHolds.of(Guard.STOP, ZERO).terms(), Hold.Stage.RUNNING,
                new Hold.Holder.Reported(Posix.bootTime().toNanos()));

        files.write(SampleHolds.orders(LONG, Map.of("web", capped, "db", SampleHolds.of(Guard.STOP, ZERO))));

        awaitLog("gave up resources");
        assertThat(isAlive(web)).isFalse();
        assertThat(isAlive(db)).isTrue();
    }

    /** The daemon stalls between its two writes. The passed base belongs to the time of the pause. */
    @Test
    void newHoldsAreNotJudgedByTheOldBase() throws IOException {
        var hold = SampleHolds.of(Guard.PAUSE, ZERO);
        files.write(SampleHolds.orders(PAST, Map.of("web", SampleHolds.in(hold, Hold.Stage.PAUSED))));
        endGuardian();
        var before = Files.readString(run.resolve("deadline"));
        var resuming = SampleHolds.orders(LONG, Map.of("web", SampleHolds.in(hold, Hold.Stage.RESUMING)));
        files.write(resuming);
        Files.writeString(run.resolve("deadline"), before);

        var once = new ProcessBuilder("perl", SCRIPT.toString(), run.toString(), shop.settings.nodeToken(),
                "-",
                "now").start();

        assertThat(once.onExit().join().exitValue()).isZero();
        assertThat(restart()).isEqualTo(new Inheritance(resuming, Set.of()));
        assertThat(List.of(web, db)).allMatch(ExecutorFixture::isAlive);
    }

    @Test
    void aBaseThatReturnsToItsEarlierValueCounts() throws IOException {
        var first = SampleHolds.orders(PAST, Map.of());
        var later = SampleHolds.orders(LONG, Map.of("web", SampleHolds.of(Guard.STOP, ZERO)));
        files.write(first);
        files.write(later);

        files.write(new GuardOrders(first.base(), later.holds()));

        awaitDeath(web);
    }

    @Test
    @Tag("clusters")
    void pausesWhatCanBePausedAndKillsWhatCannotBeMovedIntoItsGroup() throws IOException {
        needsFreezer();
        shop.run(shop.detached("db", ""));
        shop.leaveGroup(shop.pidIn("service.pid"));
        Files.createFile(shop.settings.folders().run().resolve("outside/db"));

        files.write(SampleHolds.orders(ZERO,
                Map.of("web", SampleHolds.of(Guard.PAUSE, ZERO), "db", SampleHolds.of(Guard.PAUSE, ZERO))));

        awaitLog("gave up resources: db");
        awaitLog("paused web");
        assertThat(isAlive(db) || isAlive(shop.pidIn("service.pid"))).isFalse();
        assertThat(shop.isFrozen("db")).isFalse();
        assertThat(isAlive(web) && shop.isFrozen("web")).isTrue();
        assertThat(restart().paused()).containsExactly(new ResourceId("web"));
    }

    @Test
    @Tag("clusters")
    void killsWhatItsAgentIsStillStarting() throws IOException {
        needsFreezer();
        shop.submit(ExecutorFixture.call(shop.agent("slow", "echo $$ >\"$HA_RSCTMP/agent\"; sleep 1000"),
                AgentAction.START, Map.of()));
        long agent = shop.pidIn("agent");

        files.write(SampleHolds.orders(ZERO, Map.of("web", SampleHolds.of(Guard.PAUSE, ZERO))));

        awaitDeath(web);
        awaitDeath(agent);
    }

    @Test
    void theInheritanceSurvivesASecondCrashAndPassedDeadlinesAreEnforcedFirst() throws IOException {
        endGuardian();
        var orders = SampleHolds.orders(PAST,
                Map.of("web", SampleHolds.of(Guard.STOP, ZERO), "db", SampleHolds.of(Guard.WATCHDOG, LONG)));
        files.write(orders);

        assertThat(restart()).isEqualTo(new Inheritance(orders, Set.of()));
        assertThat(isAlive(web)).isFalse();
        assertThat(restart()).isEqualTo(new Inheritance(orders, Set.of()));
        assertThat(List.of(db, daemon.pid())).allMatch(ExecutorFixture::isAlive);
    }

    @Test
    void aDeadlineThatPassesWhileTheDaemonStartsIsEnforcedBeforeItsOrdersReplaceIt() throws Exception {
        endGuardian();
        var orders = SampleHolds.orders(Duration.ofSeconds(1),
                Map.of("web", SampleHolds.of(Guard.STOP, ZERO), "db", SampleHolds.of(Guard.STOP, LONG)));
        files.write(orders);
        restart();
        assertThat(new ProcessBuilder("kill", "-STOP", "" + guardian.pid()).start().waitFor()).isZero();
        await().until(() -> orders.isTooLateFor(new ResourceId("web"), Posix.bootTime().toNanos()));

        guardian.instruct(GuardOrders.NONE);

        assertThat(isAlive(web)).isFalse();
        assertThat(isAlive(db)).isTrue();
    }

    private long guardianInRunFolder() throws Exception {
        assertThat(new ProcessBuilder("perl", SCRIPT.toString(), run.toString()).start().waitFor()).isZero();
        return Long.parseLong(Files.readString(run.resolve("guardian.stat")).split(" ", 2)[0]);
    }

    @Test
    void aGuardianThatDiedWithItsDaemonIsRevivedAndKeepsTheGraces() throws Exception {
        assertThat(guardianInRunFolder()).isEqualTo(guardian.pid());
        endGuardian();
        daemon.destroyForcibly();
        files.write(SampleHolds.orders(ZERO,
                Map.of("web", SampleHolds.of(Guard.STOP, ZERO), "db", SampleHolds.of(Guard.STOP, LONG))));

        long revived = guardianInRunFolder();

        awaitLog("gave up resources");
        assertThat(isAlive(web)).isFalse();
        assertThat(List.of(db, revived)).allMatch(ExecutorFixture::isAlive);
        restart();
        awaitDeath(revived);
    }

    /** A daemon of version 0.1 wrote only the one deadline, which this guardian would not enforce. */
    @Test
    void noDaemonStartsWhileADeadlineWithoutHoldsRuns() throws IOException {
        endGuardian();
        try (var record = TwinRecord.open(run.resolve("deadline"))) {
            record.write(Posix.bootTime().plus(LONG).toMillis(), 0, 0);
        }

        assertThatThrownBy(this::restart).hasMessageContaining("version 0.1 has left resources running");
    }

    @Test
    void damagedHoldsAreRefusedWithAdvice() throws IOException {
        endGuardian();
        Files.writeString(run.resolve("holds"), "nonsense\n");

        assertThatThrownBy(this::restart).hasMessageContaining("holds is damaged; if no resource runs");
    }

    /** Those first orders replaced the very line that the next daemon writes when it takes over. */
    @Test
    void staysWithTheSuccessorOfADaemonThatGaveOrdersOnlyOnce() throws IOException, InterruptedException {
        files.write(GuardOrders.NONE);
        daemon.destroyForcibly().waitFor();

        restart();

        await().during(Duration.ofMillis(500)).until(guardian::isRunning);
    }
}
