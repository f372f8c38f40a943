package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** A child process whose pid, group and session are one number. One platform thread starts and awaits it. */
interface SessionLeader extends AutoCloseable {

    /**
     * What to start. It enters the group that {@link AgentEnvironment#CGROUP} names, if any.
     *
     * @param openFiles the soft limit of open files; empty to inherit it
     * @param record gets its {@code /proc/self/stat} line before the command runs
     * @param out a new file, like {@code error}. It may hold secrets, so only its owner can read it
     */
    record Launch(List<String> command, Map<String, String> environment, String openFiles, Path folder,
            Path record, Path out, Path error) {}

    /** The input is written to its stdin, which is then closed. Empty input means /dev/null. */
    static SessionLeader start(Launch launch, String input) throws IOException {
        return CallChain.IS_POSSIBLE && input.isEmpty()
                ? DirectSpawn.start(launch)
                : ShellSpawn.start(launch, input);
    }

    long pid();

    /** Whether its pid may be another's by now. Thread-safe. */
    boolean isReaped();

    /**
     * The exit status, or 128 plus the signal that ended it, if the process ends in that time.
     *
     * @throws IOException if its program was not started
     */
    OptionalInt await(Duration limit) throws IOException, InterruptedException;

    /** Kills it and its group, which it may be just about to found. Thread-safe. */
    default void kill() {
        if (!isReaped() && !Posix.killGroup(pid()) && Posix.kill(pid())) {
            var _ = Posix.killGroup(pid());
        }
    }

    /** Nobody waits for it any more. It is reaped whenever it ends. */
    @Override
    void close();
}
