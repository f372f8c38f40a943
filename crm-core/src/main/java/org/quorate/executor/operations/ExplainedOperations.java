package org.quorate.executor.operations;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.diagnosis.DrbdFacts;
import org.quorate.agent.diagnosis.DrbdFailures;
import org.quorate.agent.diagnosis.DrbdStatus;
import org.quorate.agent.diagnosis.DrbdWarnings;
import org.quorate.agent.diagnosis.FilesystemFailures;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.model.AgentName;

/**
 * Adds explanations to failures that agents do not explain: what is wrong, on which node, and what to type.
 * The monitor of a running DRBD resource reports degraded if it does not replicate or has no good disk.
 */
public final class ExplainedOperations implements Operations {

    public static final AgentName DRBD = AgentName.ocf("linbit", "drbd");
    private static final AgentName FILESYSTEM = AgentName.ocf("heartbeat", "Filesystem");
    /** The timeout of one diagnostic command. At most three are run. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final AgentLauncher launcher;
    /** The resources that currently have a problem. */
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();

    /** The last monitor's status, whether the problem may be transient, and otherwise its warning. */
    private record Seen(DrbdStatus status, boolean mayBeTransient, String warning) {}

    ExplainedOperations(AgentLauncher launcher) {
        this.launcher = launcher;
    }

    @Override
    public AgentOutcome run(AgentCall call, AgentRun run) {
        var outcome = launcher.run(call, run);
        if (call.agent().equals(FILESYSTEM)) {
            return hasFailed(outcome)
                    ? FilesystemFailures.of(output(outcome), call).map(outcome::because).orElse(outcome)
                    : outcome;
        }
        if (!call.agent().equals(DRBD) || DrbdFacts.name(call).isEmpty()) {
            return outcome;
        }
        if (hasFailed(outcome)) {
            return DrbdFailures.of(output(outcome), DrbdFacts.of(call, definition(call, run), ""))
                    .map(outcome::because).orElse(outcome);
        }
        return call.isRecurring() && outcome.code().isHealthy() ? watched(call, run, outcome) : outcome;
    }

    private static boolean hasFailed(AgentOutcome outcome) {
        return !outcome.code().isHealthy() && outcome.code() != ExitCode.NOT_RUNNING;
    }

    private static String output(AgentOutcome outcome) {
        return switch (outcome) {
            case AgentOutcome.Exited(_, var why, var output) -> output + why;
            case AgentOutcome.TimedOut(_, _, var output) -> output;
            case AgentOutcome.NotInstalled _,AgentOutcome.CouldNotRun _ -> "";
        };
    }

    /**
     * Reads the kernel log once and keeps the diagnosis until the status changes, because the log loses the
     * reason for a disconnect over time.
     */
    private AgentOutcome watched(AgentCall call, AgentRun run, AgentOutcome outcome) {
        var status = DrbdStatus.of(answer(run, "drbdsetup", "status", DrbdFacts.name(call), "--verbose"));
        if (status.isSound()) {
            seen.remove(call.resource());
            return outcome;
        }
        var warning = seen.compute(call.resource(), (_, last) -> next(call, run, status, last)).warning();
        return warning.isEmpty() ? outcome : outcome.degraded(warning);
    }

    private Seen next(AgentCall call, AgentRun run, DrbdStatus status, @Nullable Seen last) {
        if (last != null && last.status().equals(status)) {
            return last.mayBeTransient() ? looked(call, run, status) : last;
        }
        return status.mayBeTransient() ? new Seen(status, true, "") : looked(call, run, status);
    }

    private Seen looked(AgentCall call, AgentRun run, DrbdStatus status) {
        var facts = DrbdFacts.of(call, definition(call, run), answer(run, "dmesg"));
        return new Seen(status, false, DrbdWarnings.of(status, facts));
    }

    private String definition(AgentCall call, AgentRun run) {
        return answer(run, "drbdadm", "dump", DrbdFacts.name(call));
    }

    private String answer(AgentRun run, String... question) {
        return launcher.ask(List.of(question), LIMIT, run);
    }
}
