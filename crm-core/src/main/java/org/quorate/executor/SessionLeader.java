package org.quorate.executor;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.membership.libc.LibcFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A child process whose pid, group and session are one number.
 *
 * @param exit its exit status, or 128 plus the signal that ended it
 */
record SessionLeader(long pid, Future<Integer> exit) {

    private static final Logger LOG = LoggerFactory.getLogger(SessionLeader.class);
    private static final ExecutorService WAITERS = Executors
            .newCachedThreadPool(Thread.ofPlatform().name("agent-exit").daemon().factory());
    /** Since glibc 2.34. Without it a service would inherit the daemon's sockets. */
    private static final boolean CAN_SPAWN = LibcFunction.exists("posix_spawn_file_actions_addclosefrom_np");

    /**
     * What to start. Both outputs are appended to files that exist.
     *
     * @param command begins with an absolute path
     */
    record Launch(List<String> command, Map<String, String> environment, Path folder, Path out, Path error) {}

    /** The input is written to its stdin, which is then closed. Empty input means /dev/null. */
    static SessionLeader start(Launch launch, String input) throws IOException {
        if (!CAN_SPAWN || !input.isEmpty()) {
            return startByHelpers(launch, input);
        }
        int pid = PosixSpawn.start(launch);
        return new SessionLeader(pid, WAITERS.submit(() -> PosixSpawn.reap(pid)));
    }

    /** The JVM's helper and setsid come first. A child leads no group, so setsid does not fork. */
    private static SessionLeader startByHelpers(Launch launch, String input) throws IOException {
        var builder = new ProcessBuilder("setsid").directory(launch.folder().toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(launch.out().toFile()))
                .redirectError(ProcessBuilder.Redirect.appendTo(launch.error().toFile()));
        builder.command().addAll(launch.command());
        builder.environment().clear();
        builder.environment().putAll(launch.environment());
        if (input.isEmpty()) {
            builder.redirectInput(new File("/dev/null"));
        }
        var process = builder.start();
        if (!input.isEmpty()) {
            feed(process, input);
        }
        return new SessionLeader(process.pid(), WAITERS.submit(() -> process.waitFor()));
    }

    /** Input that fits into the pipe does not block. A process that exits without reading is not an error. */
    private static void feed(Process process, String input) {
        try (var stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.debug("did not read its input pid={}: {}", process.pid(), e.getMessage());
        }
    }

    /** The exit status, if the process ends in that time. */
    OptionalInt await(Duration limit) throws InterruptedException {
        try {
            return OptionalInt.of(exit.get(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return OptionalInt.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the end of process " + pid + " cannot be awaited", e);
        }
    }

    /** Kills its group, or the process alone if setsid has not run yet. */
    void kill() {
        if (!exit.isDone() && !Posix.killGroup(pid)) {
            var _ = Posix.kill(pid);
        }
    }
}
