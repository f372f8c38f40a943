package org.quorate.policy.status;

import org.quorate.model.Role;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.HistoryEntry;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Task;
import org.quorate.policy.faults.FenceMarks;

/**
 * The effective result of a recorded operation. The expected exit code decides whether it failed.
 *
 * @param status as in {@link ExecutionStatus}
 */
record Result(int exit, int status) {

    /** Whether failures of an operation still count. */
    enum Age {
        CURRENT, EXPIRED
    }

    /** Evaluates the result. If the exit code shows the role stopped or promoted, it updates the findings. */
    static Result of(Cluster cluster, Findings findings, HistoryEntry entry, Age age) {
        var exit = Exit.effective(entry.task(), entry.exit());
        var status = entry.status();
        if (!OperationHistory.isBundled(findings.resource()) && isMasked(entry)
                && (status != ExecutionStatus.DONE || exit != Exit.NOT_RUNNING)) {
            status = ExecutionStatus.DONE;
            exit = Exit.NOT_RUNNING;
        }
        return switch (status) {
            case ExecutionStatus.NO_FENCE_DEVICE, ExecutionStatus.NO_SECRETS -> new Result(exit,
                    ExecutionStatus.ERROR_HARD);
            case ExecutionStatus.DONE, ExecutionStatus.ERROR -> new Judge(cluster, findings, entry, age, exit)
                    .judge();
            default -> new Result(exit, status);
        };
    }

    /** A probe counts as "not running" if the agent is missing or its parameters are invalid. */
    static boolean isMasked(HistoryEntry entry) {
        return ResourceHistory.isProbe(entry) && (entry.exit() == Exit.NOT_INSTALLED
                || entry.exit() == Exit.INVALID_PARAMETERS
                || entry.status() == ExecutionStatus.NOT_INSTALLED);
    }

    /** For operations that the agent finished: the exit code decides. */
    private record Judge(Cluster cluster, Findings findings, HistoryEntry entry, Age age, int exit) {

        /** An operation whose transition key names no expected result has failed. */
        Result judge() {
            var isProbe = ResourceHistory.isProbe(entry);
            if (isProbe && exit == Exit.NOT_RUNNING) {
                return new Result(exit, notRunning());
            }
            var expected = entry.expectedExit();
            var isExpected = exit == expected;
            var status = isExpected ? ExecutionStatus.DONE : ExecutionStatus.ERROR;
            return new Result(exit, switch (exit) {
                case Exit.OK ->
                    isProbe && expected == Exit.NOT_RUNNING ? ExecutionStatus.DONE : status;
                case Exit.NOT_RUNNING ->
                    isExpected || !findings.resource().is(Flag.MANAGED) ? notRunning() : status;
                case Exit.PROMOTED -> promoted(isProbe ? ExecutionStatus.DONE : status, isExpected);
                case Exit.FAILED_PROMOTED -> failedPromoted();
                case Exit.NOT_CONFIGURED -> ExecutionStatus.ERROR_FATAL;
                case Exit.NOT_IMPLEMENTED -> notImplemented();
                case Exit.NOT_INSTALLED, Exit.INVALID_PARAMETERS, Exit.NO_PERMISSION -> hard();
                default -> status == ExecutionStatus.DONE ? ExecutionStatus.ERROR : status;
            });
        }

        /** "Not running" is not a failure for a probe, if it was expected, or for an unmanaged resource. */
        private int notRunning() {
            findings.role(Role.STOPPED);
            findings.clearFailure();
            return ExecutionStatus.DONE;
        }

        private int promoted(int status, boolean isExpected) {
            if (age == Age.CURRENT || isExpected) {
                findings.role(Role.PROMOTED);
            }
            return status;
        }

        private int failedPromoted() {
            if (age == Age.CURRENT) {
                findings.role(Role.PROMOTED);
            }
            return ExecutionStatus.ERROR;
        }

        private int notImplemented() {
            return entry.intervalMs() > 0 ? ExecutionStatus.NOT_SUPPORTED : hard();
        }

        private int hard() {
            blockAfterStop();
            return ExecutionStatus.ERROR_HARD;
        }

        /** A hard stop failure leads to fencing. If the node cannot be fenced, the resource is blocked. */
        private void blockAfterStop() {
            if (age == Age.CURRENT && entry.task().equals(Task.STOP)
                    && !FenceMarks.canFence(cluster, findings.node())) {
                RunningOn.block(findings.resource());
            }
        }
    }
}
