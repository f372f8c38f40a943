package org.quorate.daemon.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.Vault;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.executor.LocalExecutor;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.isolation.Guardian;
import org.quorate.membership.BootClock;
import org.quorate.membership.NodeName;
import org.quorate.node.LocalState;
import org.quorate.state.Story;

class LoopTest {

    private static final NodeName SELF = new NodeName("n1");
    private static final Path AGENTS = Path.of("../resource-agents").toAbsolutePath();

    private final BootClock clock = System::nanoTime;
    private final ReplicatedState replicated = new ReplicatedState(() -> {});

    /** The exit status is chosen at the end, and systemd does not restart a daemon that has exited with 0. */
    @Test
    void aFailureIsKnownBeforeADaemonWithNothingToStopEnds(@TempDir Path folder) throws IOException {
        var folders = new ExecutorSettings.Folders(folder, folder, AGENTS.resolve("helpers"), folder, folder,
                folder.resolve("run"))
                .withGuardian(Path.of("src/main/guardian/quorate-guardian").toAbsolutePath());
        var settings = new ExecutorSettings(folders, "test-" + UUID.randomUUID(), 1,
                ExecutorSettings.Tracking.MARKS);
        var reports = new LocalExecutor.Reports(_ -> {}, _ -> {}, (_, _) -> {});
        try (var executor = LocalExecutor.open(settings, Vault.NONE, reports);
                var guardian = Guardian.start(settings, folders.guardian())) {
            var effects = effects(executor, guardian);
            var self = new LocalState.Self(SELF, "life", Story.TRAITS, guardian.inheritance(),
                    LocalState.Pausing.IMPOSSIBLE);
            var failureAtTheEnd = effects.ended().thenApply(_ -> effects.failure());

            try (var loop = new Loop(LocalState.initial(self), replicated, effects, clock)) {
                loop.start();
                loop.mustEnd("the log failed");

                assertThat(failureAtTheEnd).succeedsWithin(Duration.ofSeconds(30))
                        .isEqualTo("the log failed");
            } finally {
                var process = ProcessHandle.of(guardian.pid()).orElseThrow();
                process.destroyForcibly();
                process.onExit().join();
            }
        }
    }

    /** The node hears nobody, so it never joins. */
    private Effects effects(LocalExecutor executor, Guardian guardian) {
        var membership = new JoinGateTest.Heard();
        Inbox nobody = _ -> {};
        var gate = new JoinGate(SELF, () -> Set.of(SELF, new NodeName("n2")), () -> Duration.ZERO, membership,
                () -> false);
        return new Effects(SELF, replicated,
                new Effects.Parts(membership, executor, guardian, new Isolator(executor, clock, nobody),
                        new Endings(executor, guardian::orders, replicated::current, nobody), gate, nobody,
                        (_, _) -> () -> {}));
    }
}
