package org.quorate.calm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.model.text.Durations;

/**
 * Runs {@code ./verify --calm} for 30 s, or for {@code QUORATE_LENGTH}. It asserts no timings. No daemon
 * or lease may end, the leader may not change, and the service may not move, restart or fail.
 *
 * <p>The only accepted excuse is a stall of the whole machine, as when a hypervisor serves other guests. A
 * {@link StallWatch} detects that. It is independent of the daemons, only sleeps, and has the heartbeats'
 * priority. It must have been late by 0.4 failure detections, which costs a lease. The stall must also be
 * recent: since the previous poll, or up to three failure detections and a second before that.
 *
 * <p>With real-time priority, busy processes cannot cause such a stall, so their effects are never excused.
 * Without it, the watcher waits for the processor just as a heartbeat does. Failure detection is then several
 * seconds, and only a delay of two seconds is excused. The report lists everything that was excused.
 */
@Tag("alone")
@Tag("release")
class CalmIT {

    private static final Path REPORT = Path.of("target", "calm.txt");
    private static final int ORDINARY = 0;
    private static final int ROUND_ROBIN = 2;

    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void nothingMovesWhileTheMachineIsBusy() throws IOException {
        try (var calm = Calm.start(System.getProperty("calm.failure-detection", ""))) {
            var length = System.getenv().getOrDefault("QUORATE_LENGTH", "30s");
            var outcome = calm.hold(Durations.parse(length).orElseThrow());
            Files.createDirectories(REPORT.toAbsolutePath().getParent());
            Files.write(REPORT, outcome.report());

            assertThat(outcome.breaches()).as(String.join("\n", outcome.report())).isEmpty();
            agentsAreOrdinary(calm.test());
            theLogIsAppliedAtTheDcsPriority(calm.test());
        }
    }

    /** Checks that agents inherit no priority. It inspects the web server, which is an agent's child. */
    private static void agentsAreOrdinary(ClusterUnderTest test) throws IOException {
        var node = test.active("web");
        var priority = test.cluster().get(node, "/v1/metrics").orElseThrow().text("heartbeatPriority");
        var server = node.exec("cat", "/proc/" + test.webServerPid(node) + "/stat").text().strip();

        for (var thread : List.of("heartbeat", "VM Thread")) {
            var stat = node.exec("sh", "-c", "cat $(grep -slx \"$0\" /proc/[0-9]*/task/*/comm"
                    + " | sed 's/comm$/stat/')", thread).text().strip();
            assertThat(policy(stat)).as(thread)
                    .isEqualTo(priority.equals("real-time") ? ROUND_ROBIN : ORDINARY);
        }
        assertThat(policy(server)).isEqualTo(ORDINARY);
        assertThat(niceness(server)).isEqualTo(niceness(node.exec("cat", "/proc/self/stat").text()));
    }

    /** The kernel keeps only the start of the names of Ratis' threads, such as {@code 233edac7-n3-1@g}. */
    private static void theLogIsAppliedAtTheDcsPriority(ClusterUnderTest test) throws IOException {
        var threads = test.active("web").exec("sh", "-c", "cat /proc/[0-9]*/task/*/stat 2>/dev/null").text()
                .lines().toList();
        var dc = threads.stream().filter(stat -> stat.contains("(quorate-dc)")).findFirst().orElseThrow();

        assertThat(threads).anyMatch(stat -> stat.contains("@") && niceness(stat) == niceness(dc));
    }

    private static int policy(String stat) {
        return field(stat, 41);
    }

    static int niceness(String stat) {
        return field(stat, 19);
    }

    /** A field by its number in proc(5). The name is field 2 and may contain spaces. */
    private static int field(String stat, int number) {
        return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split("\\s+", -1)[number - 3]);
    }
}
