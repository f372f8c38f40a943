package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guardian beside a driver that, like iTCO_wdt, refuses a short timeout and then keeps its 30 s. */
class WatchdogHardwareTest {

    /** For each deadline it prints the driver's timeout and what the guardian says. A file is the device. */
    private static final String GUARDIAN = """
            my ($run, $identity, $options, $shortest, $deadlines) = @ARGV;
            my $timeout = 30;
            BEGIN {
                *CORE::GLOBAL::sysopen = sub { return open($_[0], '>>', "$run/device") };
                *CORE::GLOBAL::ioctl = sub {
                    if ($_[1] == Watchdog->GET_SUPPORT) {
                        $_[2] = pack('L L Z32', hex $options, 0, $identity);
                        return 1;
                    }
                    if ($_[1] == Watchdog->SET_TIMEOUT) {
                        return 0 if unpack('i', $_[2]) < $shortest || unpack('i', $_[2]) > 400;
                        $timeout = unpack('i', $_[2]);
                    }
                    $_[2] = pack('i', $timeout);
                    return 1;
                };
            }
            use Watchdog;
            sub note { return }
            Watchdog::begin($run, $run) or die "no watchdog";
            for my $deadline (split ' ', $deadlines) {
                Watchdog::look($deadline, 1, 0);
                print "$timeout s: ", Files::lines("$run/watchdog-says"), "\\n";
            }
            """;

    private Path run;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        run = folder;
        Files.writeString(run.resolve("watchdog"), "1 /dev/watchdog99\n");
        Files.createDirectory(run.resolve("watchdog99"));
        kernelSays("nowayout", "0");
        kernelSays("state", "inactive");
    }

    private void kernelSays(String name, String value) throws IOException {
        Files.writeString(run.resolve("watchdog99").resolve(name), value + "\n");
    }

    private List<String> looks(String identity, String options, int shortestSeconds, String deadlines)
            throws IOException, InterruptedException {
        var said = run.resolve("said");
        var perl = new ProcessBuilder("perl", "-I" + Namespace.GUARDIAN.getParent(), "-e", GUARDIAN,
                run.toString(), identity, options, String.valueOf(shortestSeconds), deadlines)
                .redirectErrorStream(true).redirectOutput(said.toFile()).start();
        assertThat(perl.waitFor()).as(Files.readString(said)).isZero();
        return Files.readAllLines(said);
    }

    /** The notice is twice the time to the reset, and 500 ms. Intel's timer resets at its second expiry. */
    @ParameterizedTest
    @CsvSource({"other, 1, 2500", "other, 3, 6500", "other, 30, 60500", "iTCO_wdt, 3, 12500"})
    void getsTheShortestTimeoutThatTheDriverTakes(String identity, int shortestSeconds, int noticeMs)
            throws IOException, InterruptedException {
        assertThat(looks(identity, "0x8180", shortestSeconds, "0"))
                .containsExactly(shortestSeconds + " s: ready " + noticeMs);
    }

    @ParameterizedTest
    @CsvSource({"0x8580, only raises an alarm", "0x8080, stops when the process that feeds it dies"})
    void aDriverThatWouldNotResetIsOpenedOnceAndNeverArmed(String options, String flaw)
            throws IOException, InterruptedException {
        assertThat(looks("other", options, 1, "0 60000 0"))
                .containsOnly("30 s: unfit /dev/watchdog99 " + flaw);
        assertThat(run.resolve("device")).hasContent("V");
        assertThat(run.resolve("watchdog-on")).doesNotExist();
    }

    @Test
    void withNowayoutItIsNotTriedOut() throws IOException, InterruptedException {
        kernelSays("nowayout", "1");
        kernelSays("identity", "iTCO_wdt");

        assertThat(looks("iTCO_wdt", "0x8180", 3, "0 0")).containsOnly("30 s: ready 12500");
        assertThat(run.resolve("device")).doesNotExist();
    }

    @Test
    void withNowayoutItLeavesTimeForAShutdownWhileNothingReliesOnIt()
            throws IOException, InterruptedException {
        kernelSays("nowayout", "1");

        assertThat(looks("other", "0x8180", 1, "60000 0 60000")).containsExactly("1 s: armed 1 2500",
                "300 s: ready 2500", "1 s: armed 1 2500");
        assertThat(run.resolve("device")).hasContent("...");
    }

    @Test
    void withNowayoutItIsTakenOverIfItRunsAlready() throws IOException, InterruptedException {
        kernelSays("nowayout", "1");
        kernelSays("state", "active");

        assertThat(looks("other", "0x8180", 1, "0 0")).containsOnly("300 s: ready 2500");
        assertThat(run.resolve("device")).hasContent("..");
    }
}
