package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.state.NodeStatus;

/** Runs the fence-peer handler of Debian's drbd-utils on n1, a primary that has lost its peer n2. */
@Tag("clusters")
class DrbdHandlerTest {

    private static final String HANDLER = "/usr/lib/drbd/crm-fence-peer.9.sh";
    private static final int PEER_IS_OUTDATED = 4;
    private static final int PEER_IS_FENCED = 7;

    @TempDir
    private Path folder = Path.of("/nowhere");
    private AgentShell shell;

    @BeforeEach
    void start() throws IOException {
        assumeTrue(Files.exists(Path.of(HANDLER)), "DRBD is not installed (apt-get install drbd-utils)");
        shell = new AgentShell(folder, new FakeControl());
        standIn("uname", "echo n1");
        standIn("logger", "exec cat >>" + folder.resolve("said"));
        standIn("sleep", "touch " + folder.resolve("polls") + "; exec /bin/sleep 0.1");
        standIn("drbdsetup", """
                echo exists resource name:r0 role:Primary suspended:fencing
                echo exists connection name:r0 peer-node-id:1 conn-name:n2 connection:Connecting role:Unknown
                echo exists device name:r0 volume:0 minor:0 disk:UpToDate client:no
                echo exists peer-device name:r0 peer-node-id:1 conn-name:n2 volume:0 peer-disk:DUnknown
                echo exists -""");
        shell.environment.merge("PATH", folder.toString(), (path, first) -> first + ":" + path);
        shell.out("""
                cibadmin -C -o resources -X '<clone id="disks">
                  <primitive id="disk" class="ocf" provider="quorate" type="Stateful"/>
                  <meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
                </clone>'""");
    }

    @AfterEach
    void stop() {
        if (shell != null) {
            shell.close();
        }
    }

    @Test
    void aNodeWithoutQuorumShowsItsPeerAsUnclean() {
        shell.control.loseQuorum();

        assertThat(shell.out("crm_node -q; crm_node -p")).isEqualTo("0\nn1\n");
        assertThat(shell.out("crm_node -l")).contains("n1 member", "n2 lost");
        assertThat(shell.out("crm_mon -1")).contains("WITHOUT quorum", "n2: UNCLEAN (offline)");
        assertThat(shell.sh("crmadmin -S n2").exit()).isEqualTo(124);
        assertThat(shell.sh("crmadmin -S n1").exit()).isZero();
    }

    @Test
    void theHandlerWaitsUntilThePeerIsBack() {
        var handler = pollingWithoutQuorum();

        shell.control.regainQuorum();

        assertBansThePeer(handler, PEER_IS_OUTDATED);
    }

    @Test
    void theHandlerWaitsUntilThePeerIsFenced() {
        var handler = pollingWithoutQuorum();

        shell.control.change(state -> state.with(FakeControl.N2,
                Objects.requireNonNull(state.nodes().get(FakeControl.N2))
                        .withPresence(NodeStatus.Presence.FENCED, Instant.now(), 2)));
        shell.control.regainQuorum();

        assertBansThePeer(handler, PEER_IS_FENCED);
    }

    private CompletableFuture<AgentShell.Ended> pollingWithoutQuorum() {
        shell.control.loseQuorum();
        var handler = CompletableFuture.supplyAsync(() -> shell.sh("DRBD_RESOURCE=r0 DRBD_MY_NODE_ID=0"
                + " DRBD_NODE_ID_0=n1 DRBD_NODE_ID_1=n2 UP_TO_DATE_NODES=0x1 " + HANDLER
                + " --master-id disks --lock-file NONE"), Thread::startVirtualThread);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> handler.isDone() || Files.exists(folder.resolve("polls")));
        assertThat(handler).as("the handler gave up at once").isNotDone();
        return handler;
    }

    private void assertBansThePeer(CompletableFuture<AgentShell.Ended> handler, int exit) {
        assertThat(handler.join().exit()).isEqualTo(exit);
        assertThat(shell.out("crm_mon -X")).containsPattern("<ban id=\"drbd-fence-by-handler.* node=\"n2\"");
    }

    private void standIn(String program, String script) throws IOException {
        Files.writeString(folder.resolve(program), "#!/bin/sh\n" + script).toFile().setExecutable(true);
    }
}
