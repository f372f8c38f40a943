package org.quorate.executor;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.executor.ExecutorFixture.awaitDeath;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.isolation.Guardian;
import org.quorate.executor.linux.Posix;
import org.quorate.membership.Timings;

/** What the guardian does to be in time, and what it says of that. */
@Tag("clusters")
class GuardianTimingTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration PAST = Duration.ofSeconds(-1);

    private ExecutorFixture shop;
    private Guardian guardian;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder, Tracking.CGROUPS);
        assumeTrue(shop.executor.pauses().obstacle().isEmpty(), "needs a writable cgroup v2");
        guardian = shop.startGuardian();
    }

    @AfterEach
    void close() throws IOException {
        guardian.close();
        Posix.kill(guardian.pid());
        awaitDeath(guardian.pid());
        shop.close();
    }

    private void awaitLog(String text) {
        await().until(
                () -> Files.readString(shop.settings.folders().run().resolve("guardian.log")).contains(text));
    }

    @Test
    void saysHowLongItNeedsAndHowLateItWas() throws IOException {
        var slack = Timings.DEFAULT.guarding();
        var hold = SampleHolds.due(ZERO, slack);
        var many = IntStream.range(0, 1000).boxed().collect(Collectors.toMap(each -> "r" + each, _ -> hold));

        guardian.instruct(SampleHolds.orders(LONG, Map.of("web", hold)));
        await().until(() -> guardian.timing().orElseThrow().mayTake().equals(slack));
        var ofOne = guardian.timing().orElseThrow();
        guardian.instruct(SampleHolds.orders(LONG, many));
        await().until(() -> guardian.timing().orElseThrow().isTooSlowFor(Timings.DEFAULT));
        guardian.instruct(SampleHolds.orders(PAST, Map.of("web", hold)));
        awaitLog("gave up resources");

        assertThat(ofOne.takes()).isPositive();
        assertThat(ofOne.late()).isNull();
        assertThat(guardian.timing().orElseThrow().late()).isGreaterThanOrEqualTo(PAST.negated());
    }

    @ParameterizedTest
    @CsvSource({"real-time, 144", "nice, 144", "none, 1124"})
    void expectsToBeSlowWithoutPriority(String priority, String millis) throws IOException {
        var perl = new ProcessBuilder("perl",
                "-I" + ExecutorFixture.REPOSITORY + "/crm-core/src/main/guardian",
                "-MBudget", "-e", "Budget::begin(undef, priority => shift); print Budget::expected(200)",
                priority).redirectErrorStream(true).start();

        assertThat(perl.getInputStream()).hasContent(millis);
    }

    /** Its estimate for so many resources is above a second. */
    @Test
    void beginsEarlierByWhatItNeedsButNotBeforeTheNodeGivesUp() throws IOException {
        var slack = Duration.ofSeconds(1);
        var holds = new HashMap<>(Map.of("web", SampleHolds.due(ZERO, slack)));
        IntStream.range(0, 5000).forEach(each -> holds.put("r" + each, SampleHolds.due(LONG, LONG)));

        guardian.instruct(SampleHolds.orders(LONG, holds));
        await().until(() -> guardian.timing().orElseThrow().takes().compareTo(slack) > 0);
        guardian.instruct(SampleHolds.orders(slack.multipliedBy(2), holds));
        awaitLog("gave up resources");

        assertThat(guardian.timing().orElseThrow().late()).isNegative()
                .isGreaterThanOrEqualTo(slack.negated());
    }

    @Test
    void forksNoSweepJustBeforeADeadline() throws IOException {
        var soon = Duration.ofMillis(400);
        var slack = Duration.ofSeconds(1);

        guardian.instruct(SampleHolds.orders(ZERO,
                Map.of("web", SampleHolds.due(ZERO, slack), "db", SampleHolds.due(soon, slack))));

        awaitLog("gave up resources");
        assertThat(Files.readAllLines(shop.settings.folders().run().resolve("guardian.log")))
                .anyMatch(line -> line.matches("\\d+ gave up resources: (web db|db web)"));
    }

    @Test
    void isLockedInMemory() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs the right to lock memory");

        assertThat(guardian.timing().orElseThrow().isLockedInMemory()).isTrue();
        assertThat(Files.readString(Path.of("/proc/" + guardian.pid() + "/status")))
                .containsPattern("VmLck:\\s+[1-9]");
    }
}
