package org.quorate.membership.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.quorate.membership.assembly.DiskEdits.copy;
import static org.quorate.membership.assembly.DiskEdits.delete;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.membership.assembly.TestCluster.Node;

/**
 * A voter cannot detect that its whole folder is an older copy. The other voters remember its applied index,
 * even across their own restarts.
 */
@Tag("clusters")
class ForgetfulVoterTest {

    private static final NodeName N3 = new NodeName("n3");

    @TempDir
    Path folder;

    @AutoClose
    private TestCluster cluster = new TestCluster(Path.of("unset"));

    @BeforeEach
    void start() throws IOException {
        cluster = new TestCluster(folder, "n1", "n2", "n3").insecure();
        copy(cluster.dataFolder(N3), folder.resolve("at-set-up"));
        cluster.startAll();
    }

    private void agree(String line) {
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.leader().submit(line) instanceof Submission.Agreed);
    }

    private void everyoneHas(String line) {
        await().atMost(TestCluster.LIMIT).until(() -> cluster.running.values().stream()
                .allMatch(node -> node.state().lines().contains(line)));
        // The node's applied index arrives with its next heartbeat, and is saved a second later.
        await().atMost(TestCluster.LIMIT).until(() -> cluster.running.values().stream()
                .filter(node -> !node.name().equals(N3))
                .allMatch(node -> node.membership().remembers(N3, 1) >= node.state().index()));
    }

    private void comesBackWith(String copy) throws IOException {
        delete(cluster.dataFolder(N3));
        copy(folder.resolve(copy), cluster.dataFolder(N3));
    }

    private void isRefused() {
        assertThatThrownBy(() -> cluster.start("n3")).isInstanceOf(LogStartFailed.class)
                .hasMessageContaining("remembers").hasMessageContaining("crm cluster replace");
        agree("the others go on");
        assertThat(cluster.running.values()).extracting(Node::name).doesNotContain(N3);
    }

    @Test
    void aVoterRestoredFromItsSetUpFolderIsRefused() throws IOException {
        agree("one");
        everyoneHas("one");
        cluster.crash(cluster.node("n3"));

        comesBackWith("at-set-up");

        isRefused();
    }

    @Test
    void anOldFolderCopyIsRefusedEvenAfterTheOthersRestart()
            throws IOException, LogStartFailed {
        agree("one");
        cluster.close(cluster.node("n3"));
        copy(cluster.dataFolder(N3), folder.resolve("backup"));
        cluster.start("n3");
        agree("two");
        everyoneHas("two");
        cluster.close();
        cluster.running.clear();

        comesBackWith("backup");
        cluster.start("n1");
        cluster.start("n2");

        isRefused();
    }

    @Test
    void aVoterWithAnIntactLogCanRestartRepeatedly() throws LogStartFailed {
        agree("one");
        everyoneHas("one");
        for (int life = 0; life < 3; life++) {
            cluster.crash(cluster.node("n3"));
            agree("without it " + life);
            cluster.start("n3");
            everyoneHas("without it " + life);
        }
    }
}
