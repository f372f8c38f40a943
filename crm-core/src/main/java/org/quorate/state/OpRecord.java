package org.quorate.state;

import java.time.Duration;
import java.time.Instant;
import org.quorate.agent.ExitCode;
import org.quorate.state.work.ActionId;

/**
 * The last result of one operation of a resource on a node.
 *
 * @param exit the exit code of the agent (0 to 9, 190, 191); 1 if it did not exit by itself
 * @param status how it ended
 * @param digest the digest of its parameters; empty if not recorded
 * @param reloadable for a start, the parameters that can change without a restart
 */
public record OpRecord(ActionId action, int exit, Status status, Instant at, Duration took, String exitReason,
        String digest, Reloadable reloadable) {

    /** A record without reloadable parameters. */
    public OpRecord(ActionId action, int exit, Status status, Instant at, Duration took, String exitReason,
            String digest) {
        this(action, exit, status, at, took, exitReason, digest, Reloadable.NOTHING);
    }

    /** A copy with other digests. */
    public OpRecord with(String newDigest, Reloadable newReloadable) {
        return new OpRecord(action, exit, status, at, took, exitReason, newDigest, newReloadable);
    }

    /** Whether the resource runs degraded. {@code exitReason} then describes the problem. */
    public boolean isDegraded() {
        return isDegraded(exit);
    }

    /** Whether a result with that exit code is degraded. */
    public static boolean isDegraded(int exit) {
        return ExitCode.of(exit).isDegraded();
    }

    /** How the run of an agent ended. */
    public enum Status {
        DONE, TIMED_OUT, NOT_INSTALLED, COULD_NOT_RUN,
        /** No agent ran: the node answered a probe from its record of a pause. */
        PAUSED
    }
}
