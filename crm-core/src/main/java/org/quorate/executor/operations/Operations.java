package org.quorate.executor.operations;

import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.check.CheckSettings;
import org.quorate.executor.fencing.RegisteredDevices;
import org.quorate.executor.fencing.Unfencing;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.systemd.SystemdUnits;

/** Runs one operation of a resource and blocks until it ends. */
public interface Operations {

    AgentOutcome run(AgentCall call, AgentRun run);

    /**
     * Dispatches by kind: fence device, systemd unit, check or agent. For all but fence devices, the node is
     * unfenced first if needed.
     */
    static Operations of(AgentLauncher launcher, RegisteredDevices devices, Unfencing unfencing,
            SystemdUnits units, LocalChecks checks) {
        var explained = new ExplainedOperations(launcher);
        Operations byKind = (call, run) -> switch (call.agent().standard()) {
            case "systemd", "service", "lsb", "heartbeat" -> launcher.files().isUnit(call.agent())
                    ? units.run(call, run::isCancelled)
                    : units.watchScript(call, run::isCancelled, () -> explained.run(call, run));
            default -> call.agent().equals(CheckSettings.AGENT)
                    ? checks.run(call, run)
                    : explained.run(call, run);
        };
        var agents = new RepeatedOperations(byKind);
        return (call, run) -> unfencing.refusal(call, run)
                .<AgentOutcome>map(why -> new AgentOutcome.Exited(ExitCode.ERROR, why, ""))
                .orElseGet(() -> call.agent().standard().equals("stonith")
                        ? devices.run(call, run)
                        : agents.run(call, run));
    }
}
