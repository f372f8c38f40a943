package org.quorate.executor.launch;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.folders.ExecutorSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process in its own session and process group, so that a kill reaches every descendant that did not
 * detach. It is recorded for {@code OrphanAgents} while it runs.
 */
public final class AgentProcess {

    private static final Logger LOG = LoggerFactory.getLogger(AgentProcess.class);
    /** How long to wait for a killed process to exit. */
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(5);
    /** How often the output size of a running process is checked. */
    private static final Duration POLL = Duration.ofSeconds(1);

    /**
     * A command to run. The input is written to its stdin, which is then closed. Empty input means /dev/null.
     */
    record Spawn(List<String> command, Map<String, String> environment, String input) {

        Spawn {
            command = List.copyOf(command);
            environment = Collections.unmodifiableMap(environment);
        }
    }

    /** How the process ended. */
    public sealed interface End {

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

    /** Starts the process. A file with that unique name, and its resource's, identifies it while it runs. */
    static AgentProcess start(Spawn spawn, Path unique, ExecutorSettings settings, AgentOutput out,
            AgentOutput error) throws IOException {
        var resource = spawn.environment().get(AgentEnvironment.RESOURCE_MARK);
        var record = resource == null ? unique : unique.resolveSibling(unique.getFileName() + "@" + resource);
        var launch = new SessionLeader.Launch(spawn.command(), spawn.environment(), settings.openFiles(),
                settings.work(), record, out.file(), error.file());
        return new AgentProcess(SessionLeader.start(launch, spawn.input()), record, List.of(out, error));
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
