package org.quorate.executor.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.FakeFenceAgent;

/** VMware's agents call a suspended guest off. */
class SuspendedGuestTest {

    @ParameterizedTest
    @CsvSource({"off, REBOOT, status on reboot", "off, OFF, status on off", "on, REBOOT, status reboot"})
    void itIsWokenBeforeItsShot(String power, FenceAction action, String calls, @TempDir Path folder)
            throws IOException {
        var agent = new FakeFenceAgent(folder.resolve("fence"));
        agent.canDo("<action name=\"reboot\"/><action name=\"status\"/>");
        agent.callIt("fence_vmware_rest");
        var device = new FenceDevice("f1", "fence_vmware_rest",
                new TreeMap<>(Map.of("pcmk_host_list", "n2", "power", power)));
        try (var shop = ExecutorFixture.withFenceAgents(folder, folder.resolve("fence"))) {
            shop.executor.fencing().fence(1,
                    new FenceOrder(List.of(device), action, "n2", Duration.ofSeconds(20), Duration.ZERO));

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> shop.fenced.get(1L) instanceof FenceOutcome.Done);
        }

        assertThat(agent.asked()).map(line -> line.split("[ =]", 3)[1]).containsExactly(calls.split(" ", -1));
    }
}
