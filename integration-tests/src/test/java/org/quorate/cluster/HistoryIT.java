package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests the history commands on a real cluster, from a node other than the one that failed. */
class HistoryIT {

    @Test
    void explainsFailuresUndoesACommitAndRemembersAllAfterAKill() throws IOException {
        try (var test = ClusterUnderTest.ofThree()) {
            crm(test, "n1", "-w configure primitive d ocf:quorate:Dummy op monitor interval=1s");
            var first = test.active("d");
            var other = test.another(first).name();
            var well = Instant.now();

            test.crm(first, "-m", "a mistake", "resource", "param", "d", "set", "fail_start", "1");
            test.await("the start has failed on every node", ClusterUnderTest.RECOVERY,
                    () -> test.resource("d").list("failed", each -> each).size() == 3
                            && test.view().isSettled());
            long mistake = test.status().whole("configurationVersion");
            assertThat(crm(test, other, "history incident")).contains("d: STILL DOWN").containsPattern(
                    "Agent output \\(start d on " + first.name() + "\\)\n.*told to fail");
            assertThat(crm(test, other, "changes blame d")).contains("a mistake");

            assertThat(crm(test, other, "changes undo " + mistake)).contains("is undone");
            crm(test, other, "-w resource cleanup d");
            var victim = test.active("d");
            victim.kill9();
            test.awaitView("d runs elsewhere", ClusterUnderTest.RECOVERY, view -> view.isSettled()
                    && !view.places().getOrDefault("d", victim.name()).equals(victim.name()));
            test.mend();

            var node = victim.name();
            assertThat(crm(test, node, "history incident")).contains("node " + node + " is lost")
                    .containsPattern("d: \\d+ ms, until it served on " + test.active("d").name());
            assertThat(crm(test, node, "history events --since 1h --resource d")).contains("FAILED")
                    .isEqualTo(crm(test, test.another(victim).name(), "history resource d"));
            assertThat(crm(test, node, "at " + well + " resource why d"))
                    .contains("d runs on " + first.name());
            assertThat(crm(test, node, "report -S /run/past")).doesNotContain("warning");
            assertThat(crm(test, node, "-H /run/past.tar.gz history transitions")).contains("d error");

        }
    }

    private static String crm(ClusterUnderTest test, String node, String line) throws IOException {
        return test.crm(test.node(node), line.split(" ", -1)).text();
    }
}
