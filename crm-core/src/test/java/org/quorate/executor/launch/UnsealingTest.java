package org.quorate.executor.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.FakeFenceAgent;
import org.quorate.executor.PlainVault;

/** Only agents see decrypted values. */
class UnsealingTest {

    private static final String SEALED = new PlainVault().seal("geheim");

    private ExecutorFixture shop;
    private FakeFenceAgent fence;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        fence = new FakeFenceAgent(folder.resolve("fence"));
        shop = ExecutorFixture.withFenceAgents(folder, folder.resolve("fence"));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void anAgentGetsTheClearValueAndItsOutputIsMasked() throws IOException {
        var agent = shop.agent("login", """
                printf %s "$OCF_RESKEY_community" >"$HA_RSCTMP/told"
                echo "ocf-exit-reason:no login with $OCF_RESKEY_community" >&2
                echo "tried $OCF_RESKEY_community"
                exit 1""");

        var outcome = shop.run(ExecutorFixture.call(agent, AgentAction.START, Map.of("community", SEALED)));

        assertThat(shop.file("told")).hasContent("geheim");
        assertThat(outcome).isInstanceOfSatisfying(AgentOutcome.Exited.class, exited -> {
            assertThat(exited.exitReason()).isEqualTo("no login with ******");
            assertThat(exited.output()).contains("tried ******").doesNotContain("geheim");
        });
    }

    @Test
    void aForeignSealedValueBlocksAllButStop() throws IOException {
        var agent = shop.agent("login", "touch \"$HA_RSCTMP/ran\"");

        var outcome = shop
                .run(ExecutorFixture.call(agent, AgentAction.START, Map.of("community", "sealed:?")));

        assertThat(outcome).isInstanceOfSatisfying(AgentOutcome.CouldNotRun.class,
                not -> assertThat(not.why()).startsWith("the value of community was sealed in another"));
        assertThat(Files.exists(shop.file("ran"))).isFalse();
        shop.run(ExecutorFixture.call(agent, AgentAction.STOP, Map.of("community", "sealed:?")));
        assertThat(Files.exists(shop.file("ran"))).isTrue();
    }

    @Test
    void aFenceAgentReadsTheValueFromItsInput() throws IOException {
        var device = new FenceDevice("f1", "fence_test",
                new TreeMap<>(Map.of("passwd", SEALED, "pcmk_host_list", "n2", "user", "ann")));

        shop.executor.fencing().fence(1, new FenceOrder(List.of(device), FenceAction.OFF, "n2",
                Duration.ofSeconds(20), Duration.ZERO));

        await().atMost(Duration.ofSeconds(30)).until(() -> shop.fenced.containsKey(1L));
        assertThat(fence.asked()).singleElement().asString().contains("passwd=geheim plug=n2 user=ann");
    }
}
