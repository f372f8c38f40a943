package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.NeedsReset;
import org.quorate.agent.Watchdog.Arming;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.SampleHolds;
import org.quorate.executor.linux.Posix;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.HoldTerms;
import org.quorate.state.Guard;

/** A file stands in for the device. Each time the guardian feeds it, it grows by a byte. */
class GuardedWatchdogTest {

    private static final Path SCRIPT = ExecutorFixture.REPOSITORY
            .resolve("crm-core/src/main/guardian/quorate-guardian");
    /** Twice the driver timeout of 1 s, plus the time that the reset takes. */
    private static final Duration NOTICE = Duration.ofMillis(2500);

    private ExecutorFixture shop;
    private Path device;
    private GuardedWatchdog watchdog;
    private Guardian guardian;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder);
        device = Files.createFile(folder.resolve("watchdog"));
        begin();
    }

    private void begin() throws IOException {
        watchdog = GuardedWatchdog.open(shop.settings.folders().run(),
                Optional.of(new WatchdogDevice(device, 1)));
        guardian = Guardian.start(shop.settings, SCRIPT);
        watchdog.awaitNotice();
    }

    @AfterEach
    void close() throws IOException {
        guardian.close();
        Posix.kill(guardian.pid());
        watchdog.close();
        shop.close();
    }

    private String eaten() throws IOException {
        return Files.readString(device);
    }

    private Arming arm(Duration left) {
        watchdog.resetBy(Posix.bootTime().plus(left).toNanos());
        var told = new CompletableFuture<Arming>();
        watchdog.arm(told::complete);
        return told.join();
    }

    @Test
    void isTestedAndDisarmedAtStartup() throws IOException {
        assertThat(watchdog.notice()).contains(NOTICE);
        await().until(() -> eaten().equals(".V"));
    }

    @Test
    void isFedBeforeArmingIsConfirmedAndUntilDisarmed() throws IOException {
        int before = eaten().length();

        assertThat(arm(Duration.ofMinutes(1))).isEqualTo(new Arming.Armed());

        int armed = eaten().length();
        assertThat(armed).isGreaterThan(before);
        await().until(() -> eaten().length() > armed + 5);
        watchdog.disarm();
        await().until(() -> eaten().endsWith("V"));
    }

    @Test
    void isFedNoMoreWhenTheResetIsDue() throws IOException {
        arm(NOTICE.plusMillis(500));
        var says = shop.settings.folders().run().resolve("watchdog-says");

        await().until(() -> Files.readString(says).equals("starving\n"));

        int eaten = eaten().length();
        assertThat(eaten()).doesNotEndWith("V");
        // A demotion that succeeds this late still prevents the reset.
        watchdog.disarm();
        await().until(() -> eaten().length() == eaten + 2 && eaten().endsWith(".V"));
    }

    @Test
    void isNotArmedIfTheDeadlineIsTooClose() throws IOException {
        assertThat(arm(Duration.ofSeconds(2))).isInstanceOfSatisfying(Arming.Refused.class,
                refused -> assertThat(refused.why()).contains("needs more time than there is"));
        assertThat(eaten()).endsWith("V");
    }

    @Test
    void theEarliestHoldThatIsUpDecidesWhenItStarves() throws IOException {
        var says = shop.settings.folders().run().resolve("watchdog-says");
        var db = SampleHolds.of(Guard.WATCHDOG, Duration.ofSeconds(12));
        var holds = Map.of("db", db, "down", SampleHolds.of(Guard.WATCHDOG, Duration.ofHours(-1)));
        shop.executor.relyOn(watchdog, _ -> NeedsReset.STARTED);
        shop.executor.follow(SampleHolds.orders(Duration.ofMinutes(1), holds));
        shop.service("db");
        assertThat(says).content().startsWith("armed");

        shop.executor.follow(SampleHolds.orders(Duration.ofSeconds(-10), holds));
        await().until(() -> Files.readString(says).equals("starving\n"));

        shop.executor
                .follow(SampleHolds.orders(Duration.ofSeconds(-10), Map.of("db",
                        Hold.taken(new HoldTerms(Guard.UNMANAGED, db.holding(), Hold.Offsets.NONE)))));
        await().until(() -> Files.readString(says).startsWith("armed"));
    }

    @Test
    void staysArmedOverARestartOfTheDaemon() throws IOException {
        arm(Duration.ofMinutes(1));
        watchdog.close();

        begin();

        int eaten = eaten().length();
        assertThat(watchdog.notice()).contains(NOTICE);
        await().until(() -> eaten().length() > eaten + 5);
        assertThat(eaten().substring(eaten)).doesNotContain("V");
        watchdog.disarm();
        await().until(() -> eaten().endsWith("V"));
    }

    @Test
    void theNextDeviceIsTriedIfTheFirstTurnsOutToBeNoWatchdog(@TempDir Path root) throws IOException {
        for (var name : List.of("watchdog0", "watchdog1")) {
            Files.createDirectories(root.resolve("sys/class/watchdog").resolve(name));
        }
        var devices = Files.createDirectory(root.resolve("dev"));
        Files.createSymbolicLink(devices.resolve("watchdog0"), Path.of("/dev/null"));
        Files.createSymbolicLink(devices.resolve("watchdog1"), device);
        await().until(() -> eaten().equals(".V")
                && !Files.exists(shop.settings.folders().run().resolve("watchdog-on")));
        watchdog.close();

        watchdog = GuardedWatchdog.open(shop.settings.folders().run(), WatchdogDevice.parse("auto", 1),
                new WatchdogDrivers(root, _ -> ""));
        guardian = Guardian.start(shop.settings, SCRIPT);
        watchdog.awaitNotice();

        assertThat(watchdog.notice()).contains(NOTICE);
        assertThat(eaten()).isEqualTo(".V.V");
    }

    @Test
    void isUnavailableWithoutADevice(@TempDir Path run) throws IOException {
        try (var none = GuardedWatchdog.open(run,
                Optional.of(new WatchdogDevice(run.resolve("missing"), 1)))) {
            none.awaitNotice();
            var told = new CompletableFuture<Arming>();
            none.arm(told::complete);

            assertThat(none.notice()).isEmpty();
            assertThat(told.join()).isEqualTo(new Arming.Refused("this machine has no watchdog to rely on"));
        }
    }

    @Test
    void theWitnessKeepsItArmedAndTheEarlierDeadlineCounts() throws IOException {
        var says = shop.settings.folders().run().resolve("watchdog-says");
        watchdog.witnessBy(Optional.of(Posix.bootTime().plusMinutes(1).toNanos()));
        assertThat(arm(Duration.ofMinutes(2))).isEqualTo(new Arming.Armed());
        watchdog.disarm();
        int eaten = eaten().length();
        await().until(() -> eaten().length() > eaten + 5);
        assertThat(eaten().substring(eaten)).doesNotContain("V");
        arm(Duration.ofMinutes(2));

        watchdog.witnessBy(Optional.of(Posix.bootTime().toNanos()));

        await().until(() -> Files.readString(says).equals("starving\n"));
    }
}
