package org.quorate.daemon.loop;

import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.Configuration;
import org.quorate.model.Secrets;
import org.quorate.model.text.Printable;

/** Extracts the last output of a failed agent, for the log file and the history. */
final class AgentOutputTail {

    private static final int MOST_LINES = 20;
    private static final int LONGEST_LINE = 500;

    private AgentOutputTail() {}

    /**
     * The last lines, with secrets masked. None if the agent did not fail; "not running" is no failure of a
     * probe.
     */
    static List<String> of(AgentCall call, AgentOutcome outcome) {
        boolean isProbe = call.action() == AgentAction.MONITOR;
        return isProbe && outcome.code() == ExitCode.NOT_RUNNING ? List.of() : ofRecurring(call, outcome);
    }

    /** Like {@link #of}, for a monitor that expects the resource to run. */
    static List<String> ofRecurring(AgentCall call, AgentOutcome outcome) {
        return lastLines(outcome, output -> Secrets.masked(output, call.parameters()));
    }

    /**
     * Like {@link #of}, for fencing. Several devices may have run, so the secrets of all resources are
     * masked.
     */
    static List<String> ofFencing(Configuration configuration, AgentOutcome outcome) {
        return outcome.code().isHealthy() ? List.of() : lastLines(outcome, output -> {
            var masked = output;
            for (var primitive : configuration.primitives()) {
                for (var set : primitive.params()) {
                    masked = Secrets.masked(masked, set.values());
                }
            }
            return masked;
        });
    }

    private static List<String> lastLines(AgentOutcome outcome, UnaryOperator<String> mask) {
        var output = switch (outcome) {
            case AgentOutcome.Exited(var code, _, var said) -> code.isHealthy() ? "" : said;
            case AgentOutcome.TimedOut(_, _, var said) -> said;
            case AgentOutcome.NotInstalled _,AgentOutcome.CouldNotRun _ -> "";
        };
        if (output.isEmpty()) {
            return List.of();
        }
        var lines = mask.apply(output).lines().filter(line -> !line.isBlank())
                .toList();
        return lines.subList(Math.max(0, lines.size() - MOST_LINES), lines.size()).stream()
                .map(line -> line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "..." : line)
                .map(Printable::line).toList();
    }
}
