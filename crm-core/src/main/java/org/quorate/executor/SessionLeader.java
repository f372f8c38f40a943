package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.membership.libc.LibcFunction;
import org.quorate.membership.libc.NativeBytes;

/** A child process whose pid, group and session are one number. A thread of its own starts and awaits it. */
final class SessionLeader {

    private static final ExecutorService PARENTS = Executors
            .newCachedThreadPool(Thread.ofPlatform().name("agent-parent").daemon().factory());
    /** That function came with glibc 2.34. Without it a service would inherit the daemon's sockets. */
    private static final boolean IS_DIRECT = CallChain.isPossible() && LibcFunction.exists("closefrom");
    private static final int KILLED = 128 + 9;

    /**
     * What to start. It enters the group that {@link AgentEnvironment#CGROUP} names, if any.
     *
     * @param openFiles the soft limit of open files; empty to inherit it
     * @param record gets its {@code /proc/self/stat} line before the command runs
     * @param out a new file, like {@code error}. It may hold secrets, so only its owner can read it
     */
    record Launch(List<String> command, Map<String, String> environment, String openFiles, Path folder,
            Path record, Path out, Path error) {}

    /** 0 until the process exists. The kernel writes it. */
    private final NativeBytes pid = NativeBytes.of(Integer.BYTES);
    private final FutureTask<Integer> exit;
    private volatile boolean isKilled;

    private SessionLeader(Launch launch, String input) {
        exit = new FutureTask<>(() -> run(launch, input));
    }

    /** The input is written to its stdin, which is then closed. Empty input means /dev/null. */
    static SessionLeader start(Launch launch, String input) throws IOException {
        var leader = new SessionLeader(launch, input);
        try {
            PARENTS.execute(leader.exit);
        } catch (OutOfMemoryError e) {
            // That is how Java says that the limit of processes and threads is reached.
            throw new IOException(e.getMessage(), e);
        }
        return leader;
    }

    private int run(Launch launch, String input) throws IOException, InterruptedException {
        if (isKilled) {
            return KILLED;
        }
        if (IS_DIRECT && input.isEmpty()) {
            int started = DirectSpawn.start(launch, pid.address());
            repeatKill();
            return DirectSpawn.reap(started);
        }
        var process = ShellSpawn.start(launch, input);
        pid.buffer().putInt(0, (int) process.pid());
        repeatKill();
        return process.waitFor();
    }

    /** A kill may have come before the pid was known. */
    private void repeatKill() {
        if (isKilled) {
            kill();
        }
    }

    long pid() {
        return pid.buffer().getInt(0);
    }

    /**
     * The exit status, or 128 plus the signal that ended it, if the process ends in that time.
     *
     * @throws IOException if it was not started
     */
    OptionalInt await(Duration limit) throws IOException, InterruptedException {
        try {
            return OptionalInt.of(exit.get(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return OptionalInt.empty();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause() instanceof IOException why ? why.getMessage() : e.getMessage(),
                    e);
        }
    }

    /** Kills its group, or the process alone if it has none yet. */
    void kill() {
        isKilled = true;
        if (!exit.isDone() && !Posix.killGroup(pid())) {
            var _ = Posix.kill(pid());
        }
    }
}
