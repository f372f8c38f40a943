package org.quorate.agent;

import java.time.Duration;

/** How a fencing request ended. Anything but {@link Done} means that the target's state is unknown. */
public sealed interface FenceOutcome {

    /** The action succeeded. For status, the target is on. */
    record Done(String output) implements FenceOutcome {}

    /** Only for status: the target is off. */
    record IsOff() implements FenceOutcome {}

    /** Only for status: the agent cannot tell. */
    record NoStatus() implements FenceOutcome {}

    record Failed(String why, String output) implements FenceOutcome {}

    record TimedOut(Duration after, String output) implements FenceOutcome {}

    record NotInstalled(String why) implements FenceOutcome {}

    /** The equivalent outcome of a resource agent. */
    default AgentOutcome toAgentOutcome() {
        return switch (this) {
            case Done(var output) -> new AgentOutcome.Exited(ExitCode.OK, "", output);
            case IsOff _,NoStatus _ -> new AgentOutcome.Exited(ExitCode.OK, "", "");
            case Failed(var why, var output) -> new AgentOutcome.Exited(ExitCode.ERROR, why, output);
            case TimedOut(var after, var output) -> new AgentOutcome.TimedOut(after, output);
            case NotInstalled(var why) -> new AgentOutcome.NotInstalled(why);
        };
    }
}
