package org.quorate.membership.assembly;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.Submission;

/** A node that was down while the log was purged receives the whole state, whatever its size. */
@Tag("clusters")
class BigStateTest {

    private static final int PURGED_AFTER = 1000;
    private static final int AT_ONCE = 100;
    /** Long enough that the segment covered by a snapshot is closed and purged. */
    private static final String LONG = " ".repeat(2000);

    @TempDir
    Path folder;

    @AutoClose
    private TestCluster cluster = new TestCluster(Path.of("unset"));

    @Test
    void aStateOf64MebibytesReachesANodeThatReturns() throws IOException, LogStartFailed {
        cluster = new TestCluster(folder, "n1", "n2", "n3").insecure().startAll();
        var behind = cluster.follower();
        cluster.crash(behind);
        var leader = cluster.leader();
        assertThat(leader.submit("ballast 64")).isInstanceOf(Submission.Agreed.class);
        for (int begun = 0; begun < PURGED_AFTER; begun += AT_ONCE) {
            var answers = new ArrayList<CompletableFuture<Submission>>();
            for (int i = 0; i < AT_ONCE; i++) {
                answers.add(leader.membership().log().submit(("line " + (begun + i) + LONG).getBytes(UTF_8),
                        Duration.ofSeconds(20)).toCompletableFuture());
            }
            answers.forEach(answer -> assertThat(answer.join()).isInstanceOf(Submission.Agreed.class));
        }

        var again = cluster.start(behind.name().value());

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(again.state().lines()).isEqualTo(leader.state().lines()));
        assertThat(again.submit("and it takes part")).isInstanceOf(Submission.Agreed.class);
    }
}
