package org.quorate.executor.launch;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.quorate.executor.linux.Posix;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A child process whose pid, group and session are one number (docs/design/executor.md). */
record SessionLeader(Process process) {

    private static final Logger LOG = LoggerFactory.getLogger(SessionLeader.class);
    /**
     * A call that brings something up makes itself known, and only then looks whether it may. So either it
     * sees that the resource is closed or the daemon is dead, or the guardian and the next daemon see it.
     */
    private static final String PROLOGUE = """
            refuse() { [ -z "$QUORATE_CLOSED" ] || { echo "ocf-exit-reason:$1" >&2; exit 1; }; }
            umask 026
            read -r stat </proc/self/stat
            { echo "$stat" >"$0"; } 2>/dev/null || refuse "cannot write $0"
            { [ -z "$QUORATE_CGROUP" ] || echo 0 >"$QUORATE_CGROUP/cgroup.procs"; } 2>/dev/null ||
                refuse "cannot enter the control group $QUORATE_CGROUP"
            [ ! -e "$QUORATE_CLOSED" ] || refuse 'the guardian has closed the resource'
            [ -e "/proc/$2" ] || refuse 'the daemon has ended'
            { echo 0 >/proc/self/oom_score_adj; } 2>/dev/null
            [ -z "$1" ] || ulimit -S -n "$1"
            shift 2
            unset stat QUORATE_CLOSED
            exec "$@"
            """;
    private static final Pattern SHELL_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    /** The prefix of variables that carry, as NAME=VALUE, the variables that a shell would drop. */
    private static final String PACKED = "QUORATE_VARIABLE_";
    private static final String UNPACK = "for (grep { /^" + PACKED + "/ } keys %ENV) "
            + "{ my ($name, $value) = split /=/, delete $ENV{$_}, 2; $ENV{$name} = $value } "
            + "exec { $ARGV[0] } @ARGV or exit 127";

    /**
     * What to start. It enters the group that {@link AgentEnvironment#CGROUP} names, if any.
     *
     * @param openFiles the soft limit of open files; empty to inherit it
     * @param record gets its {@code /proc/self/stat} line before the command runs
     * @param out a new file, like {@code error}. It may hold secrets, so only its owner can read it
     */
    record Launch(List<String> command, Map<String, String> environment, String openFiles, Path folder,
            Path record, Path out, Path error) {}

    /**
     * The input is written to its stdin, which is then closed. Empty input means /dev/null. A child leads no
     * group, so setsid does not fork.
     */
    static SessionLeader start(Launch launch, String input) throws IOException {
        var builder = new ProcessBuilder("setsid", "/bin/sh", "-c", PROLOGUE, launch.record().toString(),
                launch.openFiles(), Long.toString(ProcessHandle.current().pid()))
                .directory(launch.folder().toFile())
                .redirectOutput(created(launch.out())).redirectError(created(launch.error()));
        passEnvironment(launch, builder);
        builder.command().addAll(launch.command());
        if (input.isEmpty()) {
            builder.redirectInput(new File("/dev/null"));
        }
        Process process;
        try {
            process = builder.start();
        } catch (OutOfMemoryError e) {
            throw new IOException("no thread can wait for it: " + e.getMessage(), e);
        }
        if (!input.isEmpty()) {
            AgentThreads.start(() -> feed(process, input));
        }
        return new SessionLeader(process);
    }

    long pid() {
        return process.pid();
    }

    /** The exit status, or 128 plus the signal that ended it, if the process ends in that time. */
    OptionalInt await(Duration limit) throws InterruptedException {
        return process.waitFor(limit) ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
    }

    /** Kills it and its group, which it may be just about to found. Thread-safe. */
    void kill() {
        if (process.isAlive() && !Posix.killGroup(pid()) && Posix.kill(pid())) {
            var _ = Posix.killGroup(pid());
        }
    }

    private static ProcessBuilder.Redirect created(Path output) throws IOException {
        return ProcessBuilder.Redirect.appendTo(Files.createFile(output,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))).toFile());
    }

    /**
     * A shell drops variables with invalid names, such as {@code OCF_RESKEY_admin-password}, so Perl restores
     * them. They are never passed as arguments, which every user can read.
     */
    private static void passEnvironment(Launch launch, ProcessBuilder builder) {
        var environment = builder.environment();
        environment.clear();
        int packed = 0;
        for (var variable : launch.environment().entrySet()) {
            if (SHELL_NAME.matcher(variable.getKey()).matches()) {
                environment.put(variable.getKey(), variable.getValue());
            } else {
                environment.put(PACKED + packed, variable.getKey() + "=" + variable.getValue());
                packed++;
            }
        }
        if (packed > 0) {
            builder.command().addAll(List.of("perl", "-e", UNPACK));
        }
    }

    /** Blocks while the pipe is full. A process that exits without reading is not an error. */
    private static void feed(Process process, String input) {
        try (var stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.debug("did not read its input pid={}: {}", process.pid(), e.getMessage());
        }
    }
}
