package org.quorate.executor;

import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.check.CheckSettings;
import org.quorate.executor.systemd.SystemdUnits;

/** Runs one operation of a resource on the caller's thread, which waits for its end. */
interface Operations {

    AgentOutcome run(AgentCall call, AgentRun run);

    /**
     * A fence device is registered; anything else is a unit of systemd, a check, or has an agent that is run,
     * where the node is let in.
     */
    static Operations of(AgentLauncher launcher, RegisteredDevices devices, Unfencing unfencing,
            SystemdUnits units, LocalChecks checks) {
        Operations explained = new NativeAddresses(new ExplainedOperations(launcher));
        Operations agents = (call, run) -> launcher.files().isUnit(call.agent())
                ? units.run(call, run::isCancelled)
                : call.agent().equals(CheckSettings.AGENT) ? checks.run(call, run) : explained.run(call, run);
        return (call, run) -> call.agent().standard().equals("stonith")
                ? devices.run(call, run)
                : unfencing.refusal(call, run)
                        .<AgentOutcome>map(why -> new AgentOutcome.Exited(ExitCode.ERROR, why, ""))
                        .orElseGet(() -> agents.run(call, run));
    }
}
