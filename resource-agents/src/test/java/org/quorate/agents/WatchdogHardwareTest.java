package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guardian beside a driver that, like iTCO_wdt, refuses a short timeout and then keeps its 30 s. */
class WatchdogHardwareTest {

    private static final String GUARDIAN = """
            my ($run, $shortest) = @ARGV;
            my $timeout = 30;
            BEGIN {
                *CORE::GLOBAL::ioctl = sub {
                    if ($_[1] == Watchdog->SET_TIMEOUT) {
                        return 0 if unpack('i', $_[2]) < $shortest;
                        $timeout = unpack('i', $_[2]);
                    }
                    $_[2] = pack('i', $timeout);
                    return 1;
                };
            }
            use Watchdog;
            sub note { return }
            Watchdog::begin($run) or die "no watchdog";
            Watchdog::look(0, 0, 0);
            """;

    /** The notice is twice the timeout, and 500 ms for the reset. */
    @ParameterizedTest
    @CsvSource({"1, 2500", "3, 6500", "30, 60500"})
    void getsTheShortestTimeoutThatTheDriverTakes(int shortestSeconds, int noticeMs, @TempDir Path run)
            throws IOException, InterruptedException {
        Files.writeString(run.resolve("watchdog"), "1 " + Files.createFile(run.resolve("device")) + "\n");
        var said = run.resolve("said");

        var perl = new ProcessBuilder("perl", "-I" + Namespace.GUARDIAN.getParent(), "-e", GUARDIAN,
                run.toString(), String.valueOf(shortestSeconds))
                .redirectErrorStream(true).redirectOutput(said.toFile()).start();

        assertThat(perl.waitFor()).as(Files.readString(said)).isZero();
        assertThat(run.resolve("watchdog-says")).hasContent("ready " + noticeMs);
    }
}
