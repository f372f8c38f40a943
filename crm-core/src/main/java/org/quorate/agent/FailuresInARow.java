package org.quorate.agent;

import java.util.Set;
import org.quorate.model.Fall;

/**
 * Applies {@link Fall} to the runs of one recurring monitor. Until enough of them have failed in a row, a
 * failure is reported as degraded.
 *
 * @param needed the failures in a row that count
 * @param expected what the monitor says of a healthy resource
 * @param count the failures in a row so far, at most {@code needed}
 */
public record FailuresInARow(int needed, ExitCode expected, int count) {

    private static final Set<String> PROMOTED = Set.of("promoted", "master");

    /** The state before the monitor's first run. */
    public static FailuresInARow of(AgentCall monitor) {
        var role = monitor.meta().getOrDefault("role", "");
        return new FailuresInARow(Fall.of(monitor.meta()),
                PROMOTED.stream().anyMatch(role::equalsIgnoreCase) ? ExitCode.PROMOTED : ExitCode.OK, 0);
    }

    /** A run whose agent never ran counts neither way. */
    public FailuresInARow after(AgentOutcome run) {
        return run.whyNotRun().isPresent()
                ? this
                : new FailuresInARow(needed, expected,
                        run.code().isHealthy() ? 0 : Math.min(count + 1, needed));
    }

    /**
     * What to report for the last run. An instance that is promoted and should not be is never hidden,
     * because it is a second owner.
     */
    public AgentOutcome told(AgentOutcome run) {
        if (run.whyNotRun().isPresent()) {
            return new AgentOutcome.Exited(expected.degraded(),
                    "its monitor could not be run, and is repeated: " + run.whyNotRun().get(), "");
        }
        if (count == 0 || count == needed
                || (run.code() == ExitCode.FAILED_PROMOTED && expected != ExitCode.PROMOTED)) {
            return run;
        }
        var why = run instanceof AgentOutcome.Exited(var code, var said, _)
                ? "exit " + code.number() + " (" + code.text() + ")" + (said.isEmpty() ? "" : ", " + said)
                : "timed out";
        return new AgentOutcome.Exited(expected.degraded(),
                "monitor failure " + count + " of " + needed + " in a row (fall): " + why, "");
    }
}
