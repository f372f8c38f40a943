package org.quorate.executor.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;

/**
 * Implements start and stop for Nagios plugins, which can only check. Start waits until the plugin succeeds.
 * A file marks the resource as running until its stop, so probes work even after a daemon restart.
 */
final class StartedPlugins {

    /** The pause between two attempts of a start. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Path folder;

    StartedPlugins(Path folder) {
        this.folder = folder;
    }

    AgentOutcome run(AgentCall call, AgentRun run, Function<AgentCall, AgentOutcome> plugin) {
        var mark = folder.resolve(call.resource());
        try {
            return switch (call.action()) {
                case START -> start(call, run, plugin, mark);
                case STOP -> {
                    Files.deleteIfExists(mark);
                    yield new AgentOutcome.Exited(ExitCode.OK, "", "");
                }
                case MONITOR -> Files.exists(mark)
                        ? plugin.apply(call)
                        : new AgentOutcome.Exited(ExitCode.NOT_RUNNING, "", "");
                case PROMOTE, DEMOTE, NOTIFY, MIGRATE_TO, MIGRATE_FROM, META_DATA, VALIDATE_ALL, RELOAD,
                        RELOAD_AGENT ->
                    new AgentOutcome.Exited(ExitCode.UNIMPLEMENTED, "a plugin has no " + call.action().word(),
                            "");
            };
        } catch (IOException e) {
            return new AgentOutcome.CouldNotRun("cannot record that the plugin is started: "
                    + e.getMessage());
        }
    }

    /** On timeout, fails with the plugin's last result. */
    private static AgentOutcome start(AgentCall call, AgentRun run, Function<AgentCall, AgentOutcome> plugin,
            Path mark) throws IOException {
        long end = System.nanoTime() + call.timeout().toNanos();
        var outcome = plugin.apply(call);
        while (!outcome.code().isHealthy()) {
            var left = Duration.ofNanos(end - System.nanoTime()).minus(PAUSE);
            boolean isFinal = !(outcome instanceof AgentOutcome.Exited) || left.toMillis() < 1;
            if (isFinal || !run.pause(PAUSE)) {
                return outcome;
            }
            var next = plugin.apply(call.within(left));
            if (next instanceof AgentOutcome.TimedOut) {
                return outcome;
            }
            outcome = next;
        }
        Files.createDirectories(mark.getParent());
        Files.writeString(mark, "");
        return new AgentOutcome.Exited(ExitCode.OK, "", "");
    }
}
