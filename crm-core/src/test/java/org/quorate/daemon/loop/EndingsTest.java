package org.quorate.daemon.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentResult;
import org.quorate.agent.FakeWatchdog;
import org.quorate.agent.Vault;
import org.quorate.agent.Watchdog;
import org.quorate.executor.LocalExecutor;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.model.AgentName;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.HoldTerms;
import org.quorate.state.ClusterState;
import org.quorate.state.Guard;

/** The agent's start leaves a process, and its monitor always says that the service runs. */
class EndingsTest {

    private static final ResourceId WEB = new ResourceId("web");

    private final List<NodeEvent> events = new CopyOnWriteArrayList<>();
    private final List<AgentResult> results = new CopyOnWriteArrayList<>();
    private final FakeWatchdog watchdog = new FakeWatchdog();
    private volatile GuardOrders orders = GuardOrders.NONE;
    private Path folder;
    private LocalExecutor executor;
    private Endings endings;

    @BeforeEach
    void open(@TempDir Path temporary) throws IOException {
        folder = temporary;
        var agent = Files.createDirectories(folder.resolve("quorate")).resolve("anything");
        Files.writeString(agent, "#!/bin/sh\n[ $1 != start ] || sleep 1000 &\n");
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwxr-xr-x"));
        var folders = new ExecutorSettings.Folders(folder, folder, folder, folder, folder,
                folder.resolve("run"))
                .withGuardian(Path.of("src/main/guardian/quorate-guardian").toAbsolutePath());
        executor = LocalExecutor.open(
                new ExecutorSettings(folders, "test-" + UUID.randomUUID(), 4,
                        ExecutorSettings.Tracking.MARKS),
                Vault.NONE, new LocalExecutor.Reports(results::add, _ -> {}, (_, _) -> {}));
        endings = new Endings(executor, () -> orders, () -> ClusterState.EMPTY, events::add);
        executor.escapes().tell(endings::escaped);
        executor.relyOn(watchdog, endings::need);
        hold(Guard.PAUSE);
        run(AgentAction.START);
    }

    @AfterEach
    void close() {
        executor.processes().killAll();
        executor.close();
    }

    private void hold(Guard guard) {
        orders = new GuardOrders(1, new TreeMap<>(Map.of(WEB,
                Hold.taken(new HoldTerms(guard, Hold.Holding.START, Hold.Offsets.NONE)))));
        endings.follow(orders);
    }

    private void run(AgentAction action) {
        int before = results.size();
        executor.runner().run(before, new AgentCall("web", AgentName.ocf("quorate", "anything"), action,
                new TreeMap<>(Map.of("pidfile", folder.resolve("pid").toString())), new TreeMap<>(),
                Duration.ofSeconds(20)));
        await().pollInterval(Duration.ofMillis(5)).until(() -> results.size() > before);
    }

    private Set<ResourceId> examine() {
        events.clear();
        endings.examine(new NodeEffect.Examine(7, Set.of(WEB)));
        await().pollInterval(Duration.ofMillis(5)).until(() -> !events.isEmpty());
        return ((NodeEvent.Examined) events.getFirst()).unguarded();
    }

    @Test
    void aServiceWithoutATrackedProcessIsUnguarded() {
        assertThat(examine()).isEmpty();

        executor.processes().kill("web");

        assertThat(examine()).containsExactly(WEB);
        hold(Guard.FENCING);
        assertThat(examine()).isEmpty();
    }

    @Test
    void aFailedStartWithoutATrackedProcessIsUnguarded() throws IOException {
        run(AgentAction.STOP);
        executor.processes().kill("web");
        assertThat(examine()).isEmpty();
        Files.writeString(folder.resolve("quorate/anything"), "#!/bin/sh\nexit 1\n");

        run(AgentAction.START);

        assertThat(examine()).containsExactly(WEB);
    }

    @Test
    void aHealthyMonitorReportsItOnce() {
        run(AgentAction.MONITOR);
        executor.processes().kill("web");
        assertThat(events).isEmpty();

        run(AgentAction.MONITOR);
        run(AgentAction.MONITOR);

        assertThat(events).containsExactly(new NodeEvent.Escaped(WEB));
    }

    @Test
    void aServiceRestartedByHandIsTrackedByItsPidFile() throws IOException {
        executor.processes().kill("web");
        var byHand = new ProcessBuilder("sleep", "1000").start();
        Files.writeString(folder.resolve("pid"), byHand.pid() + "\n");

        var unguarded = examine();

        assertThat(executor.processes().kill("web")).isOne();
        assertThat(unguarded).isEmpty();
    }

    @Test
    void aWatchdogHoldIsGuardedOnlyIfTheWatchdogCanBeArmed() {
        hold(Guard.WATCHDOG);
        assertThat(examine()).isEmpty();
        assertThat(watchdog.isArmed).isTrue();

        watchdog.answer = new Watchdog.Arming.Refused("it is busy");

        assertThat(examine()).containsExactly(WEB);
    }
}
