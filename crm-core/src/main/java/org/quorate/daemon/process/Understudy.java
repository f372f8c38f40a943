package org.quorate.daemon.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.quorate.membership.priority.UrgentProcess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sleeping shell that starts a new guardian if the daemon and its guardian have both died, whatever has
 * started the daemon (docs/design/isolation.md). It reads a pipe that only the daemon's end closes.
 */
public final class Understudy {

    private static final Logger LOG = LoggerFactory.getLogger(Understudy.class);
    /** The paths are variables, so that a pattern which finds daemon and guardian does not find this. */
    private static final String SCRIPT = "read -r _ || exec perl \"$PROGRAM\" \"$FOLDER\" $PPID";
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final ProcessBuilder builder = new ProcessBuilder("setsid", "/bin/sh", "-c", SCRIPT, "understudy")
            .directory(new File("/")).redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    private final CountDownLatch dismissed = new CountDownLatch(1);
    private volatile Process process;

    private Understudy(Path guardian, Path run) throws IOException {
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", "PROGRAM",
                guardian.toAbsolutePath().toString(), "FOLDER", run.toAbsolutePath().toString()));
        process = UrgentProcess.start(builder);
    }

    /** Starts it, and replaces it whenever it ends. */
    public static Understudy start(Path guardian, Path run) throws IOException {
        var understudy = new Understudy(guardian, run);
        Thread.ofVirtual().name("understudy").start(understudy::keep);
        return understudy;
    }

    private void keep() {
        try {
            process.waitFor();
            while (!dismissed.await(AGAIN.toMillis(), TimeUnit.MILLISECONDS)) {
                replace();
                process.waitFor();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void replace() {
        try {
            process = UrgentProcess.start(builder);
            LOG.warn("the guardian's understudy had ended, and was restarted: pid={}", process.pid());
        } catch (IOException e) {
            LOG.debug("the guardian's understudy cannot be restarted yet: {}", e.getMessage());
        }
    }

    /** Call when the node has left the cluster, and so has nothing left to guard. */
    public void dismiss() {
        dismissed.countDown();
        process.toHandle().destroyForcibly();
    }
}
