package org.quorate.executor.tracking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.quorate.agent.AgentAction.START;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentCall;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.model.AgentName;

/** Tests killing the processes left by an earlier daemon or an unfinished stop. */
class LeftBehindTest {

    private static final String SERVICE = """
            setsid sleep 1000 &
            echo $! >"$HA_RSCTMP/service-$OCF_RESOURCE_INSTANCE\"""";

    @Test
    void aRestartedDaemonKillsOrphanAgentsButNotServices(@TempDir Path folder) throws IOException {
        try (var shop = ExecutorFixture.in(folder)) {
            shop.run(shop.agent("service", SERVICE), START);
            var hang = shop.agent("hang", "echo $$ >\"$HA_RSCTMP/agent\"; sleep 1000");
            shop.submit(ExecutorFixture.call(hang, START, Map.of()));
            long agent = shop.pidIn("agent");

            shop.startNextLife();

            assertThat(ExecutorFixture.isAlive(agent)).isFalse();
            assertThat(ExecutorFixture.isAlive(shop.pidIn("service-web"))).isTrue();
        }
    }

    @Test
    void aRecordOfAnotherProcessWithTheSamePidKillsNobody(@TempDir Path folder) throws IOException {
        try (var shop = ExecutorFixture.in(folder)) {
            shop.run(shop.agent("service", SERVICE), START);
            long service = shop.pidIn("service-web");
            var stat = Files.readString(Path.of("/proc/" + service + "/stat"));
            long ticks = ProcessTable.stat(service).orElseThrow().startTicks();
            Files.writeString(shop.settings.operations().resolve("1-1"),
                    stat.replace(" " + ticks + " ", " " + (ticks - 1) + " "));

            assertThat(OrphanAgents.kill(shop.settings.operations())).isZero();
            assertThat(ExecutorFixture.isAlive(service)).isTrue();
        }
    }

    @Test
    void killsTheProcessesOfOneResourceOnly(@TempDir Path folder) throws IOException {
        try (var shop = ExecutorFixture.in(folder)) {
            var agent = shop.agent("service", SERVICE);
            shop.run(agent, START);
            shop.run(new AgentCall("db", agent, START, new TreeMap<>(), new TreeMap<>(),
                    ExecutorFixture.call(agent, START, Map.of()).timeout()));

            shop.executor.processes().kill("web");

            assertThat(ExecutorFixture.isAlive(shop.pidIn("service-web"))).isFalse();
            assertThat(ExecutorFixture.isAlive(shop.pidIn("service-db"))).isTrue();
            // Between fork and exec a process does not have its environment marks yet.
            var survivor = shop.pidIn("service-db");
            await().untilAsserted(() -> assertThat(shop.executor.processes().find("db")).contains(survivor));
        }
    }

    @Test
    @Tag("clusters")
    void findsByControlGroupAServiceThatHidItsMarks(@TempDir Path folder) throws IOException {
        try (var shop = ExecutorFixture.in(folder, Tracking.CGROUPS)) {
            Assumptions.assumeTrue(ResourceCgroups.open(shop.settings.nodeToken()).folder().isPresent(),
                    "needs a writable cgroup v2");
            shop.run(shop.agent("hidden", """
                    setsid env -i sleep 1000 &
                    echo $! >"$HA_RSCTMP/service\""""), START);
            long service = shop.pidIn("service");

            shop.executor.processes().kill("web");

            assertThat(ExecutorFixture.isAlive(service)).isFalse();
        }
    }

    @Test
    void findsADetachedServiceByItsPidFile(@TempDir Path folder) throws IOException {
        try (var shop = ExecutorFixture.in(folder)) {
            shop.run(shop.detached("web", ""));
            long service = shop.pidIn("service.pid");

            assertThat(shop.executor.processes().find("web")).containsExactly(service);
            shop.executor.processes().kill("db");
            assertThat(ExecutorFixture.isAlive(service)).isTrue();
            shop.executor.processes().kill("web");

            assertThat(ExecutorFixture.isAlive(service)).isFalse();
        }
    }

    @Test
    @Tag("clusters")
    void findsWhatDebiansAgentStartsThroughSu(@TempDir Path folder) throws IOException {
        Assumptions.assumeTrue("root".equals(System.getProperty("user.name")),
                "su asks others for a password");
        Assumptions.assumeTrue(Files.exists(Path.of("/usr/lib/ocf/resource.d/heartbeat/anything")),
                "needs the package resource-agents");
        try (var shop = ExecutorFixture.in(folder, Tracking.CGROUPS)) {
            shop.run(ExecutorFixture.call(AgentName.ocf("heartbeat", "anything"), START,
                    Map.of("binfile", "/bin/sleep", "cmdline_options", "1000", "user", "root", "pidfile",
                            shop.file("service.pid").toString())));
            long service = shop.pidIn("service.pid");
            assertThat(ProcessTable.environment(service)).noneMatch(each -> each.startsWith("QUORATE"));

            assertThat(shop.executor.processes().find("web")).contains(service);
            shop.executor.processes().kill("web");

            assertThat(ExecutorFixture.isAlive(service)).isFalse();
        }
    }

    @Test
    void anOldPidFileKillsNobody(@TempDir Path folder) throws IOException {
        var another = new ProcessBuilder("sleep", "1000").start();
        // A process that started in the same clock tick as the agent counts as started by it.
        long began = ProcessTable.stat(another.pid()).orElseThrow().startTicks();
        await().pollInterval(Duration.ofMillis(2)).until(() -> Posix.bootTime().toMillis() / 10 > began + 1);
        try (var shop = ExecutorFixture.in(folder)) {
            Files.writeString(shop.file("old.pid"), another.pid() + "\n");
            shop.run(ExecutorFixture.call(shop.agent("idle", ":"), START,
                    Map.of("pidfile", shop.file("old.pid").toString())));

            assertThat(shop.executor.processes().killAll()).isZero();
            assertThat(another.isAlive()).isTrue();
        } finally {
            another.destroyForcibly();
        }
    }

    /** Kernels before 5.14 have no {@code cgroup.kill}. */
    @Test
    void killsCgroupMembersIndividuallyWithoutCgroupKill(@TempDir Path folder) throws IOException {
        var service = new ProcessBuilder("sleep", "1000").start();
        Files.createDirectories(folder.resolve("web/nested"));
        Files.writeString(folder.resolve("web/cgroup.procs"), "");
        Files.writeString(folder.resolve("web/nested/cgroup.procs"), service.pid() + "\n");

        assertThat(ResourceCgroups.in(folder).kill("web")).isEqualTo(1);

        assertThat(ExecutorFixture.isAlive(service.pid())).isFalse();
    }
}
