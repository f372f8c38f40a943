package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.agent.ExitCode;

class PrecedenceTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void oneReleaseEndsTheWaitAfterSeveralClaims() throws InterruptedException {
        var precedence = new Precedence(Duration.ofHours(1));
        precedence.claim();
        var agent = Thread.ofPlatform().daemon().start(precedence::giveWay);
        await().atMost(LIMIT).until(() -> agent.getState() == Thread.State.TIMED_WAITING);

        precedence.claim();
        precedence.release();

        assertThat(agent.join(LIMIT)).isTrue();
    }

    @Test
    void aLoopThatNeverRestsOnlyDelaysAnAgent(@TempDir Path folder) throws IOException {
        try (var shop = ExecutorFixture.in(folder)) {
            var start = ExecutorFixture.call(shop.agent("quick", "exit 0"), AgentAction.START, Map.of());
            shop.executor.precedence().claim();
            long begun = System.nanoTime();

            assertThat(shop.run(start).code()).isEqualTo(ExitCode.OK);

            assertThat(System.nanoTime() - begun).isGreaterThanOrEqualTo(Precedence.LONGEST_WAIT.toNanos());
        }
    }

    @Test
    void theLogWaitsForALoopThatIsStarved() throws InterruptedException {
        var precedence = new Precedence(Duration.ofHours(1));
        var hasEntries = new AtomicBoolean(true);
        precedence.claim();
        var log = Thread.ofPlatform().daemon().start(() -> {
            while (hasEntries.get()) {
                precedence.giveWayIfStarved();
            }
        });
        try {
            await().atMost(LIMIT).until(() -> log.getState() == Thread.State.TIMED_WAITING);
        } finally {
            hasEntries.set(false);
        }

        precedence.release();

        assertThat(log.join(LIMIT)).isTrue();
    }
}
