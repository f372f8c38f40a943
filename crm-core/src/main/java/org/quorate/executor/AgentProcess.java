package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process in its own session and process group, so that a kill reaches every descendant that did not
 * detach. A short shell prologue sets the umask, records the process for {@link OrphanAgents}, and executes
 * the command.
 */
final class AgentProcess {

    private static final Logger LOG = LoggerFactory.getLogger(AgentProcess.class);
    /** How long to wait for a killed process to exit. */
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(5);
    /** How often the output size of a running process is checked. */
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final String PROLOGUE = "umask 026; read -r stat </proc/self/stat; "
            + "{ echo \"$stat\" >\"$0\"; "
            + "[ -z \"$QUORATE_CGROUP\" ] || echo 0 >\"$QUORATE_CGROUP/cgroup.procs\"; } 2>/dev/null; "
            + "[ -z \"$QUORATE_OPEN_FILES\" ] || ulimit -S -n \"$QUORATE_OPEN_FILES\"; "
            + "unset stat QUORATE_OPEN_FILES; exec \"$@\"";
    private static final Pattern SHELL_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    /** The prefix of variables that carry, as NAME=VALUE, the variables that a shell would drop. */
    private static final String PACKED = "QUORATE_VARIABLE_";
    private static final String UNPACK = "for (grep { /^" + PACKED + "/ } keys %ENV) "
            + "{ my ($name, $value) = split /=/, delete $ENV{$_}, 2; $ENV{$name} = $value } "
            + "exec { $ARGV[0] } @ARGV or exit 127";

    /**
     * A command to run. The input is written to its stdin, which is then closed. Empty input means /dev/null.
     */
    record Spawn(List<String> command, Map<String, String> environment, String input) {

        Spawn {
            command = List.copyOf(command);
            environment = Map.copyOf(environment);
        }
    }

    /** How the process ended. */
    sealed interface End {

        record Exited(int status) implements End {}

        record OutOfTime() implements End {}

        record Cancelled() implements End {}
    }

    private final SessionLeader process;
    private final Path record;
    private final List<AgentOutput> outputs;
    private volatile boolean cancelled;

    private AgentProcess(SessionLeader process, Path record, List<AgentOutput> outputs) {
        this.process = process;
        this.record = record;
        this.outputs = outputs;
    }

    /** Starts the process. The file {@code record} identifies it while it runs. */
    static AgentProcess start(Spawn spawn, Path record, Path folder, List<AgentOutput> outAndErr)
            throws IOException {
        for (var output : outAndErr) {
            output.create();
        }
        var environment = new HashMap<String, String>();
        var process = SessionLeader
                .start(new SessionLeader.Launch(command(spawn, record, environment), environment,
                        folder, outAndErr.get(0).file(), outAndErr.get(1).file()), spawn.input());
        return new AgentProcess(process, record, outAndErr);
    }

    /**
     * A shell drops variables with invalid names, such as {@code OCF_RESKEY_admin-password}, so Perl restores
     * them. They are never passed as arguments, which every user can read.
     */
    private static List<String> command(Spawn spawn, Path record, Map<String, String> environment) {
        var command = new ArrayList<>(List.of("/bin/sh", "-c", PROLOGUE, record.toString()));
        int packed = 0;
        for (var variable : spawn.environment().entrySet()) {
            if (SHELL_NAME.matcher(variable.getKey()).matches()) {
                environment.put(variable.getKey(), variable.getValue());
            } else {
                environment.put(PACKED + packed, variable.getKey() + "=" + variable.getValue());
                packed++;
            }
        }
        if (packed > 0) {
            command.addAll(List.of("perl", "-e", UNPACK));
        }
        command.addAll(spawn.command());
        return command;
    }

    /**
     * Waits for the process to exit. On timeout, kills its group without a SIGTERM first, as Pacemaker does.
     */
    End await(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (true) {
                long left = deadline - System.nanoTime();
                var status = process.await(Duration.ofNanos(Math.clamp(left, 0, POLL.toNanos())));
                if (status.isPresent()) {
                    return cancelled ? new End.Cancelled() : new End.Exited(status.getAsInt());
                }
                if (left <= 0 || cancelled) {
                    process.kill();
                    if (process.await(EXIT_LIMIT).isEmpty()) {
                        LOG.warn("a killed process does not exit pid={}", process.pid());
                    }
                    return cancelled ? new End.Cancelled() : new End.OutOfTime();
                }
                outputs.forEach(AgentOutput::bound);
            }
        } finally {
            AgentOutput.delete(record);
        }
    }

    /** Ends the wait as cancelled. */
    void cancel() {
        cancelled = true;
        process.kill();
    }
}
