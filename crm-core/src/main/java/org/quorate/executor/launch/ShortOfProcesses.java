package org.quorate.executor.launch;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.ExitCode;
import org.quorate.agent.Shortage;
import org.quorate.executor.launch.AgentLauncher.Ended;

/**
 * Finds the results of scripts that began, but could not start the processes that they needed. When the
 * shell cannot fork within {@code pid=$(cat FILE | tr -d ' ')}, the script goes on with an empty pid. Its
 * monitor then says "not running" of a healthy service, and its stop succeeds without having stopped it.
 */
final class ShortOfProcesses {

    /** A shell starts all parts of a pipeline before it waits. Few agents need more processes at once. */
    private static final List<String> TRIAL = List.of("/bin/sh", "-c", ":|:|:|:|:|:|:|:");
    private static final Duration TRIAL_LIMIT = Duration.ofSeconds(1);

    private ShortOfProcesses() {}

    /**
     * Why the agent's result does not count; empty if it does. An agent may hide its shell's complaint, so
     * after a failure the machine is tried. What brings a resource up fails, and another node gets its turn.
     *
     * @param commands runs a command within a limit
     */
    static Optional<String> during(AgentCall call, ExitCode code, String stderr,
            BiFunction<List<String>, Duration, Ended> commands) {
        boolean bringsDown = call.action() == AgentAction.STOP || call.action() == AgentAction.DEMOTE;
        if (!bringsDown && call.action() != AgentAction.MONITOR) {
            return Optional.empty();
        }
        var complaint = Shortage.complaintIn(stderr);
        if (!complaint.isEmpty()) {
            return Optional.of(Shortage.NO_PROCESS + complaint);
        }
        boolean isUsual = code.isHealthy()
                || (code == ExitCode.NOT_RUNNING && !call.isRecurring() && !bringsDown);
        return !isUsual && commands.apply(TRIAL, TRIAL_LIMIT) instanceof Ended.NotStarted(var why)
                && Shortage.explains(why) ? Optional.of(why) : Optional.empty();
    }

    /** A command that has failed with its shell's complaint counts as not started. */
    static Ended judged(Ended ended) {
        var complaint = ended instanceof Ended.Ran(AgentProcess.End.Exited(int status), _, var error)
                && status != 0 ? Shortage.complaintIn(error) : "";
        return complaint.isEmpty() ? ended : new Ended.NotStarted(Shortage.NO_PROCESS + complaint);
    }
}
