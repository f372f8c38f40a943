package org.quorate.calm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;

/** What keeps a daemon punctual when processors and memory are short. Its services get none of it. */
class PrecedenceIT {

    private static final String SERVICE = """
            { nice; ulimit -S -l; awk '/^VmLck/ {print $2}' /proc/$$/status; } >/run/seen.new
            mv /run/seen.new /run/seen
            exec sleep 1000
            """;

    private static final String INHERITABLE = """
            daemon=$(grep -slx quorate-loop /proc/[0-9]*/task/*/comm | cut -d / -f 3)
            chrt --all-tasks --pid "${daemon:?}" 2>/dev/null | grep 'SCHED_RR$'
            """;

    @Test
    @Timeout(120)
    void theDaemonIsLockedInMemoryAndAheadOfItsServices() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "priority and locked memory need root");
        try (var test = ClusterUnderTest.start(List.of("n1"), List.of())) {
            var node = test.node("n1");
            var daemon = Path.of("/proc/" + test.cluster().daemon(node).pid());
            assertThat(Files.readString(daemon.resolve("status"))).containsPattern("VmLck:\\s+[1-9]");
            test.await("all threads are favoured", ClusterUnderTest.RECOVERY, () -> areAllFavoured(daemon));
            assertThat(node.exec("sh", "-c", INHERITABLE).text()).as("inheritable priorities").isEmpty();
            if (Files.exists(daemon.resolve("autogroup"))) {
                assertThat(Files.readString(daemon.resolve("autogroup"))).endsWith("nice -10\n");
            }

            Files.writeString(node.seenFromHere(Path.of("/run/service")), SERVICE);
            test.crm(node, "configure", "primitive", "s", "ocf:quorate:anything", "params", "binfile=/bin/sh",
                    "cmdline_options=/run/service");
            var seen = node.seenFromHere(Path.of("/run/seen"));
            test.await("the service runs", ClusterUnderTest.RECOVERY, () -> Files.exists(seen));

            assertThat(Files.readAllLines(seen)).as("niceness, limit of locked memory, locked memory")
                    .containsExactly("0", node.exec("sh", "-c", "ulimit -S -l").text().strip(), "0");
        }
    }

    private static boolean areAllFavoured(Path process) {
        try (var threads = Files.newDirectoryStream(process.resolve("task"))) {
            for (var thread : threads) {
                if (CalmIT.niceness(Files.readString(thread.resolve("stat"))) > -10) {
                    return false;
                }
            }
            return true;
        } catch (IOException _) {
            return false; // A thread has ended meanwhile.
        }
    }
}
