package org.quorate.daemon.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class HangUpTest {

    @Test
    void sighupRunsTheHandlerWithoutEndingTheJvm() throws IOException, InterruptedException {
        Assumptions.assumeFalse(isIgnored(),
                "whoever started this, as nohup does, lets nobody have a SIGHUP");
        var told = new CountDownLatch(2);
        HangUp.handle(told::countDown);

        // Send the signals one at a time: a second one would be lost while the first is pending.
        for (int i = 0; i < 2; i++) {
            long before = told.getCount();
            new ProcessBuilder("kill", "-HUP", Long.toString(ProcessHandle.current().pid())).start()
                    .waitFor();
            for (int tries = 0; told.getCount() == before && tries < 3000; tries++) {
                told.await(10, TimeUnit.MILLISECONDS);
            }
        }

        assertThat(told.getCount()).isZero();
    }

    /** The JVM does not handle a signal that was ignored when it started. */
    private static boolean isIgnored() throws IOException {
        var ignored = Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("SigIgn:")).findFirst().orElseThrow();
        return (Long.parseUnsignedLong(ignored.substring("SigIgn:".length()).strip(), 16) & 1) != 0;
    }
}
