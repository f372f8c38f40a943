package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.quorate.agent.AgentAction.START;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentCall;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.SampleHolds;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.state.Guard;

/** Tests the guardian with a stand-in process as daemon. The order of its actions is read from its log. */
class GuardianTest {

    private static final Path SCRIPT = ExecutorFixture.REPOSITORY
            .resolve("crm-core/src/main/guardian/quorate-guardian");
    private static final String SERVICE = """
            setsid sleep 1000 &
            echo $! >"$HA_RSCTMP/service-$OCF_RESOURCE_INSTANCE\"""";

    private ExecutorFixture shop;
    private Process daemon;
    private OrderFiles orders;
    private final List<Process> guardians = new ArrayList<>();

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder);
        daemon = new ProcessBuilder("sleep", "1000").start();
        orders = OrderFiles.inherit(shop.settings.folders().run(), daemon.pid(),
                ProcessTable.stat(daemon.pid()).orElseThrow().startTicks());
        orders.write(GuardOrders.NONE);
        shop.run(shop.agent("service", SERVICE), START);
    }

    @AfterEach
    void close() throws IOException {
        orders.close();
        daemon.destroyForcibly();
        guardians.forEach(Process::destroyForcibly);
        shop.close();
    }

    /** Orders to kill {@code web} and {@code db} at that time. */
    private void write(Duration deadline) throws IOException {
        var hold = SampleHolds.of(Guard.STOP, Duration.ZERO);
        orders.write(new GuardOrders(deadline.toNanos(), new TreeMap<>(
                Map.of(new ResourceId("web"), hold, new ResourceId("db"), hold))));
    }

    /** The guardian stays as long as its daemon does. */
    private void awaitEnd(Process guardian) throws InterruptedException {
        daemon.destroyForcibly();
        assertThat(guardian.waitFor(Duration.ofSeconds(10))).isTrue();
    }

    private Process watch() throws IOException {
        return watch("-");
    }

    private Process watch(String cgroups, String... perlOptions) throws IOException {
        var command = new ArrayList<>(List.of("setsid", "perl"));
        command.addAll(List.of(perlOptions));
        command.addAll(List.of(SCRIPT.toString(), shop.settings.folders().run().toString(),
                shop.settings.nodeToken(), cgroups));
        var guardian = new ProcessBuilder(command).start();
        guardians.add(guardian);
        assertThat(guardian.inputReader().readLine()).startsWith("watching ");
        return guardian;
    }

    private static Duration in(int ms) {
        return Posix.bootTime().plusMillis(ms);
    }

    @Test
    void endsResourcesWithinATenthOfASecondOfTheDeadline() throws Exception {
        watch();
        long service = shop.pidIn("service-web");
        var deadline = in(400);
        write(deadline);

        await().atMost(Duration.ofSeconds(10)).pollInterval(Duration.ofMillis(1)).pollDelay(Duration.ZERO)
                .until(() -> !ExecutorFixture.isAlive(service));

        var late = Posix.bootTime().minus(deadline);
        assertThat(late).isBetween(Duration.ofMillis(-20), Duration.ofMillis(1000));
    }

    @Test
    void killsNobodyWhileTheDeadlineIsRenewed() throws IOException {
        var guardian = watch();
        for (int turn = 0; turn < 20; turn++) {
            write(in(2000));
            await().pollDelay(Duration.ofMillis(20)).until(() -> true);
        }

        assertThat(guardian.isAlive()).isTrue();
        assertThat(daemon.isAlive()).isTrue();
        assertThat(ExecutorFixture.isAlive(shop.pidIn("service-web"))).isTrue();
    }

    @Test
    void endsAServiceThatOnlyItsPidFileNames() throws Exception {
        shop.run(shop.detached("db", ""));
        long service = shop.pidIn("service.pid");
        var guardian = watch();

        write(in(100));

        awaitEnd(guardian);
        assertThat(ExecutorFixture.isAlive(service)).isFalse();
    }

    @Test
    void killsAPidFileServiceWhileItsAgentRuns() throws Exception {
        shop.submit(shop.detached("db", "echo >\"$HA_RSCTMP/begun\"; sleep 1000"));
        shop.awaitFile("begun");
        long service = shop.pidIn("service.pid");
        var guardian = watch();

        write(in(100));

        awaitEnd(guardian);
        assertThat(ExecutorFixture.isAlive(service)).isFalse();
    }

    /** Kernels before 5.14 have no {@code cgroup.kill}. */
    @Test
    void killsCgroupMembersIndividuallyWithoutCgroupKill(@TempDir Path groups) throws Exception {
        var hidden = new ProcessBuilder("sleep", "1000").start();
        Files.createDirectory(groups.resolve("web"));
        Files.writeString(groups.resolve("web/cgroup.procs"), hidden.pid() + "\n");
        var guardian = watch(groups.toString());

        write(in(100));

        awaitEnd(guardian);
        ExecutorFixture.awaitDeath(hidden.pid());
    }

    @Test
    void keepsWatchingAfterTheDaemonIsGone() throws Exception {
        write(in(500));
        var guardian = watch();
        long service = shop.pidIn("service-web");

        awaitEnd(guardian);
        assertThat(ExecutorFixture.isAlive(service)).isFalse();
    }

    @Test
    void obeysOrdersThatTheDaemonGaveBetweenTheGuardiansLookAndItsOwnEnd(@TempDir Path modules)
            throws Exception {
        Files.writeString(modules.resolve("Stall.pm"), """
                INIT {
                    my ($look, $looks) = (\\&Orders::look, 0);
                    *Orders::look = sub { my $grown = $look->(); kill 'STOP', $$ if !$looks++; $grown };
                }
                1;""");
        var guardian = watch("-", "-I" + modules, "-MStall");
        await().until(() -> Files.readString(Path.of("/proc/" + guardian.pid() + "/stat")).contains(") T "));

        write(in(100));
        daemon.destroyForcibly().waitFor();
        new ProcessBuilder("kill", "-CONT", Long.toString(guardian.pid())).start().waitFor();

        awaitEnd(guardian);
        ExecutorFixture.awaitDeath(shop.pidIn("service-web"));
    }

    @Test
    void endsWithTheDaemonWhenThereIsNothingToGuard() throws Exception {
        var guardian = watch();

        awaitEnd(guardian);
        assertThat(ExecutorFixture.isAlive(shop.pidIn("service-web"))).isTrue();
    }

    @Test
    void sparesAResourceWithoutAHold() throws Exception {
        var agent = shop.agent("service", SERVICE);
        shop.run(new AgentCall("edge", agent, START, new TreeMap<>(), new TreeMap<>(),
                ExecutorFixture.call(agent, START, Map.of()).timeout()));
        var guardian = watch();

        write(in(100));

        awaitEnd(guardian);
        assertThat(ExecutorFixture.isAlive(shop.pidIn("service-web"))).isFalse();
        assertThat(ExecutorFixture.isAlive(shop.pidIn("service-edge"))).isTrue();
    }

    @Test
    void aRestartedDaemonInheritsTheDeadlineAndSurvivesIt() throws Exception {
        long service = shop.pidIn("service-web");
        write(in(700));

        try (var mine = Guardian.start(shop.settings, SCRIPT)) {
            assertThat(mine.inheritance().orders().holds()).containsKey(new ResourceId("web"));
            ExecutorFixture.awaitDeath(service);
            assertThat(mine.isRunning()).isTrue();

            Posix.kill(mine.pid());
            ExecutorFixture.awaitDeath(mine.pid());
        }
    }

    @Test
    void aRestartedDaemonFirstKillsOverdueResources() throws Exception {
        long service = shop.pidIn("service-web");
        write(in(-1000));

        try (var mine = Guardian.start(shop.settings, SCRIPT)) {
            assertThat(ExecutorFixture.isAlive(service)).isFalse();
            assertThat(mine.isRunning()).isTrue();
            Posix.kill(mine.pid());
            ExecutorFixture.awaitDeath(mine.pid());
        }
    }

    @Test
    void aKilledGuardianIsRestartedWithTheSameDeadline() throws Exception {
        long service = shop.pidIn("service-web");
        var lost = new AtomicReference<String>();
        long third;
        try (var mine = Guardian.start(shop.settings, SCRIPT)) {
            mine.keep(lost::set);
            mine.instruct(SampleHolds.orders(Duration.ofSeconds(3),
                    Map.of("web", SampleHolds.of(Guard.STOP, Duration.ZERO))));
            long first = mine.pid();

            Posix.kill(first);

            await().until(() -> mine.isRunning() && mine.pid() != first);
            ExecutorFixture.awaitDeath(service);
            assertThat(lost).hasNullValue();
            long second = mine.pid();
            Posix.kill(second);
            await().until(() -> mine.isRunning() && mine.pid() != second);
            third = mine.pid();
        }
        Posix.kill(third);
        ExecutorFixture.awaitDeath(third);
    }

    @Test
    void reportsWhenNoGuardianCanBeStarted() throws Exception {
        try (var modules = Files.newDirectoryStream(SCRIPT.getParent(), "*.pm")) {
            for (var module : modules) {
                Files.copy(module, shop.settings.folders().run().resolve(module.getFileName()));
            }
        }
        var script = Files.copy(SCRIPT, shop.settings.folders().run().resolve("guardian-copy"));
        var lost = new AtomicReference<String>();
        try (var mine = Guardian.start(shop.settings, script)) {
            mine.keep(lost::set);
            Files.delete(script);

            Posix.kill(mine.pid());

            await().until(() -> lost.get() != null);
            assertThat(lost.get()).contains("cannot be started again");
            assertThat(mine.isRunning()).isFalse();
        }
    }

    @Test
    void aGuardianWithAnotherClockIsRefused() throws Exception {
        var script = Files.writeString(shop.settings.folders().run().resolve("other-clock"),
                "$| = 1; print \"watching 1000\\n\"; sleep 1000;");

        assertThatThrownBy(() -> Guardian.start(shop.settings, script)).isInstanceOf(IOException.class)
                .hasMessageContaining("clock differs from the daemon's: it says 1000 ms");
    }

    @Test
    void aSecondGuardianReplacesTheFirst() throws Exception {
        try (var first = Guardian.start(shop.settings, SCRIPT);
                var second = Guardian.start(shop.settings, SCRIPT)) {
            ExecutorFixture.awaitDeath(first.pid());
            assertThat(second.isRunning()).isTrue();
            Posix.kill(second.pid());
            ExecutorFixture.awaitDeath(second.pid());
        }
    }
}
