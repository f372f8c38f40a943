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
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.Vault;
import org.quorate.executor.LocalExecutor;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.model.AgentName;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.Hold;

/** Each resource's stop runs a script of the test, and then adds the resource's name to a file. */
class IsolatorTest {

    private final List<NodeEvent> events = new CopyOnWriteArrayList<>();
    private final AtomicLong now = new AtomicLong();
    private Isolator isolator;
    private Path folder;
    private LocalExecutor executor;

    @BeforeEach
    void open(@TempDir Path temporary) throws IOException {
        folder = temporary;
        var agent = Files.createDirectories(folder.resolve("quorate")).resolve("told");
        Files.writeString(agent, """
                #!/bin/sh
                cd "$HA_RSCTMP" && eval "$OCF_RESKEY_script" && echo "$OCF_RESOURCE_INSTANCE" >>stopped
                """);
        Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwxr-xr-x"));
        var folders = new ExecutorSettings.Folders(folder, folder,
                Path.of("../resource-agents/helpers").toAbsolutePath(), folder, folder,
                folder.resolve("run"))
                .withGuardian(Path.of("src/main/guardian/quorate-guardian").toAbsolutePath());
        executor = LocalExecutor.open(
                new ExecutorSettings(folders, "test-" + UUID.randomUUID(), 4,
                        ExecutorSettings.Tracking.MARKS),
                Vault.NONE,
                new LocalExecutor.Reports(result -> isolator.stopEnded(result), _ -> {}, (_, _) -> {}));
        isolator = new Isolator(executor, now::get, events::add);
    }

    @AfterEach
    void close() {
        executor.processes().killAll();
        executor.close();
        await("the guardians' end").until(() -> ProcessHandle.current().children()
                .noneMatch(child -> child.info().commandLine().orElse("").contains(folder.toString())));
    }

    private static AgentCall stop(String resource, String script) {
        return call(resource, AgentAction.STOP, script);
    }

    private static AgentCall call(String resource, AgentAction action, String script) {
        return new AgentCall(resource, AgentName.ocf("quorate", "told"), action,
                new TreeMap<>(Map.of("script", script)), new TreeMap<>(), Duration.ofSeconds(20));
    }

    private void isolate(long deadline, AgentCall... chain) {
        isolator.isolate(new NodeEffect.Isolate(List.of(List.of(chain)), deadline));
    }

    private List<String> awaitEvents(int count) {
        await().pollInterval(Duration.ofMillis(10)).until(() -> events.size() >= count);
        return events.stream().map(event -> switch (event) {
            case NodeEvent.Isolated(var resource, var how) -> resource + " " + how.split(",", 2)[0];
            case NodeEvent.Killed(var resource) -> "late " + resource;
            default -> event.toString();
        }).toList();
    }

    @Test
    void atTheDeadlineAllAreKilledAtOnceAndTheirStopsStillRun() throws IOException {
        isolate(Duration.ofMillis(100).toNanos(), stop("web", "until [ -e go ]; do sleep 0.02; done"),
                stop("route", ":"));
        isolator.postpone(new NodeEffect.Postpone(new ResourceId("web"), Hold.NEVER));
        now.set(Duration.ofMillis(100).toNanos());

        assertThat(awaitEvents(2)).containsExactlyInAnyOrder("late web", "late route");
        Files.createFile(folder.resolve("go"));
        assertThat(awaitEvents(4)).endsWith("web killed", "route killed");
        assertThat(folder.resolve("stopped")).hasContent("web\nroute");
    }

    @Test
    void aPostponedStopOutlastsItsFirstDeadline() throws IOException {
        long first = Duration.ofMillis(1).toNanos();
        isolate(first, stop("web", "touch begun; until [ -e go ]; do sleep 0.02; done"));
        isolator.postpone(new NodeEffect.Postpone(new ResourceId("web"), Duration.ofMinutes(1).toNanos()));
        now.set(2 * first);
        await().until(() -> Files.exists(folder.resolve("begun")));
        await("a guardian, before any kill is asked for")
                .until(() -> Files.exists(folder.resolve("run/guardian.log")));

        Files.createFile(folder.resolve("go"));

        assertThat(awaitEvents(1)).containsExactly("web stopped");
    }

    @Test
    void withoutADeadlineOnlyAFailedStopLeadsToAKill() {
        isolate(Hold.NEVER, stop("web", "false"), stop("db", "sleep 0.1"));

        assertThat(awaitEvents(3)).containsExactly("late web", "web killed", "db stopped");
    }

    @Test
    void aStartThatIsStillQueuedNeverRunsButOneThatHasBegunEnds() throws IOException {
        executor.runner().run(1,
                call("db", AgentAction.START, "touch begun; until [ -e go ]; do sleep 0.02; done; touch up"));
        executor.runner().run(2, call("web", AgentAction.MONITOR, "until [ -e go ]; do sleep 0.02; done"));
        executor.runner().run(3, call("web", AgentAction.START, "touch late"));
        await().until(() -> Files.exists(folder.resolve("begun")));

        isolate(Hold.NEVER, stop("web", ":"), stop("db", ":"));
        Files.createFile(folder.resolve("go"));

        assertThat(awaitEvents(2)).containsExactly("web stopped", "db stopped");
        assertThat(folder.resolve("up")).exists();
        assertThat(folder.resolve("late")).doesNotExist();
    }
}
