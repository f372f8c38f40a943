package org.quorate.agent;

import java.time.Duration;
import java.util.Optional;

/** How a run of an agent ended. */
public sealed interface AgentOutcome {

    /**
     * The agent exited.
     *
     * @param exitReason the last exit reason that it wrote to stderr, or empty
     * @param output the last 64 KiB of stderr, then of stdout
     */
    record Exited(ExitCode code, String exitReason, String output) implements AgentOutcome {}

    /**
     * The agent timed out, and its process group was killed.
     *
     * @param exitReason the cause if known, otherwise empty
     */
    record TimedOut(Duration after, String exitReason, String output) implements AgentOutcome {

        public TimedOut(Duration after, String output) {
            this(after, "", output);
        }
    }

    /** There is no such agent on this node. */
    record NotInstalled(String why) implements AgentOutcome {}

    /** The agent was not run, or it was cancelled and killed. */
    record CouldNotRun(String why) implements AgentOutcome {}

    /**
     * Whether this outcome is no change from {@code earlier}: it has the same kind and exit code and, if
     * degraded, the same reason.
     */
    default boolean repeats(AgentOutcome earlier) {
        return switch (this) {
            case Exited(var code, var why, _) -> earlier instanceof Exited(var before, var said, _)
                    && before == code && (!code.isDegraded() || why.equals(said));
            case TimedOut _ -> earlier instanceof TimedOut;
            case NotInstalled _ -> earlier instanceof NotInstalled;
            case CouldNotRun _ -> earlier instanceof CouldNotRun;
        };
    }

    /** The same outcome with another exit reason. An agent that could not run keeps its reason. */
    default AgentOutcome because(String why) {
        return switch (this) {
            case Exited(var code, _, var output) -> new Exited(code, why, output);
            case TimedOut(var after, _, var output) -> new TimedOut(after, why, output);
            case NotInstalled _,CouldNotRun _ -> this;
        };
    }

    /** The same outcome marked as degraded: the resource runs, but needs an operator's attention. */
    default AgentOutcome degraded(String why) {
        return this instanceof Exited(var code, _, var output)
                ? new Exited(code.degraded(), why, output)
                : this;
    }

    /** Present if the agent never ran, so that this outcome says nothing of the service. */
    default Optional<String> whyNotRun() {
        return switch (this) {
            case Exited _,TimedOut _ -> Optional.empty();
            case NotInstalled(var why) -> Optional.of(why);
            case CouldNotRun(var why) -> Optional.of(why);
        };
    }

    /** The OCF code that decisions and failcounts use. A timeout is an error, as in Pacemaker. */
    default ExitCode code() {
        return switch (this) {
            case Exited(var code, _, _) -> code;
            case TimedOut _,CouldNotRun _ -> ExitCode.ERROR;
            case NotInstalled _ -> ExitCode.NOT_INSTALLED;
        };
    }
}
