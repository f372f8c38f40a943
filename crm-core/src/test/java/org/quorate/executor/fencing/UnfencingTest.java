package org.quorate.executor.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.Admission;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.FakeFenceAgent;
import org.quorate.model.AgentName;

class UnfencingTest {

    private Path root;
    private ExecutorFixture shop;
    private FakeFenceAgent device;
    private AgentName service;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        root = folder;
        device = new FakeFenceAgent(folder.resolve("fence"));
        device.canDo("<action name=\"off\"/><action name=\"on\" automatic=\"1\" on_target=\"1\"/>");
        shop = ExecutorFixture.withFenceAgents(folder, folder.resolve("fence"));
        service = shop.agent("service", "echo started >>\"$HA_RSCTMP/started\"");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    private AgentOutcome start(Instant cutOffAt, Map<String, String> parameters) {
        var scsi = new FenceDevice("scsi", "fence_test", new TreeMap<>(parameters));
        return shop.run(new AgentCall("web", service, AgentAction.START, new TreeMap<>(),
                new TreeMap<>(Map.of("on_node", "n1")), Duration.ofSeconds(20))
                .after(new Admission(List.of(scsi), cutOffAt)));
    }

    @Test
    void unfencesOnceBeforeTheFirstStart() throws IOException {
        start(Instant.EPOCH, Map.of());
        start(Instant.EPOCH, Map.of());
        assertThat(device.asked()).containsExactly("action=on nodename=n1 plug=n1 ");
        assertThat(shop.file("started")).hasContent("started\nstarted");

        start(Instant.EPOCH, Map.of("devices", "/dev/new"));

        assertThat(device.asked()).hasSize(2);
    }

    /** fence_scsi takes another node's key away only for a node that has one. */
    @Test
    void aNodeThatRunsNothingIsUnfencedBeforeItFences() throws IOException {
        var scsi = new FenceDevice("scsi", "fence_test", new TreeMap<>(Map.of("pcmk_host_list", "n1,n2")));
        var shooter = new FenceOrder.Shooter("n1", new Admission(List.of(scsi), Instant.EPOCH));

        shop.executor.fencing().fence(1,
                new FenceOrder(List.of(scsi), FenceAction.OFF, "n2", Duration.ofSeconds(20),
                        Duration.ZERO, Set.of(), Optional.of(shooter)));

        await().atMost(Duration.ofSeconds(30)).until(() -> shop.fenced.get(1L) instanceof FenceOutcome.Done);
        assertThat(device.asked()).containsExactly("action=on nodename=n1 plug=n1 ",
                "action=off nodename=n2 plug=n2 ");
    }

    @Test
    void startsNothingIfUnfencingFails() {
        var outcome = start(Instant.EPOCH, Map.of("mode", "fail", "pcmk_on_retries", "0"));

        assertThat(outcome.code()).isEqualTo(ExitCode.ERROR);
        assertThat(outcome).isInstanceOfSatisfying(AgentOutcome.Exited.class,
                exited -> assertThat(exited.exitReason()).contains("scsi did not unfence this node"));
        assertThat(shop.file("started")).doesNotExist();
    }

    @Test
    void doesNotUnfenceAFencedNodeBeforeItReboots() throws IOException {
        start(Instant.EPOCH, Map.of());

        var outcome = start(Instant.now().plusSeconds(60), Map.of());

        assertThat(outcome).isInstanceOfSatisfying(AgentOutcome.Exited.class,
                exited -> assertThat(exited.exitReason()).contains("reboot it"));
        assertThat(device.asked()).hasSize(1);
    }

    @Test
    void doesNotUnfenceANodeThatWasFencedByASlowClock() throws IOException {
        start(Instant.EPOCH, Map.of());

        var outcome = start(Instant.now().minus(Duration.ofHours(1)), Map.of("devices", "/dev/new"));

        assertThat(outcome.code()).isEqualTo(ExitCode.ERROR);
        assertThat(device.asked()).hasSize(1);
    }

    @Test
    void keepsStartingAfterARebootAlthoughAFastClockTimedTheFencing() throws IOException {
        var fenced = Instant.now().plus(Duration.ofHours(1));
        start(fenced, Map.of());

        assertThat(start(fenced, Map.of()).code()).isEqualTo(ExitCode.OK);
        assertThat(device.asked()).hasSize(1);
    }

    @Test
    void readsTheRecordOfAnEarlierRelease() throws IOException {
        start(Instant.EPOCH, Map.of());
        try (var marks = Files.find(root, 9, (path, _) -> path.endsWith("scsi.on"))) {
            var mark = marks.findFirst().orElseThrow();
            Files.writeString(mark, Files.readAllLines(mark).getFirst());
        }

        assertThat(start(Instant.now().minusSeconds(600), Map.of()).code()).isEqualTo(ExitCode.OK);
        assertThat(start(Instant.now().plusSeconds(600), Map.of()).code()).isEqualTo(ExitCode.ERROR);
        assertThat(device.asked()).hasSize(1);
    }

    @Test
    void doesNotUnfenceWithPowerDevices() throws IOException {
        device.canDo("<action name=\"off\"/><action name=\"on\" automatic=\"0\"/>");

        assertThat(start(Instant.now().plusSeconds(60), Map.of()).code()).isEqualTo(ExitCode.OK);

        assertThat(device.asked()).isEmpty();
    }
}
