package org.quorate.state;

import java.util.Set;
import org.quorate.agent.ExitCode;

/**
 * What it proves when an agent refuses to work: it or its software is missing, it lacks privileges, or its
 * parameters are wrong (docs/design/leases.md).
 */
public final class Refusals {

    private static final String START = "start_0";
    private static final Set<ExitCode> CODES = Set.of(ExitCode.ARGS, ExitCode.PERMISSION,
            ExitCode.NOT_INSTALLED, ExitCode.CONFIGURED);

    private Refusals() {}

    /**
     * Whether the resource was not seen running on the node, and the agent has refused every operation. After
     * a start that said "not installed", the result of the stop does not matter. This does not prove that the
     * resource is stopped.
     */
    public static boolean neverGotToWork(ResourceOnNode known) {
        var operations = known.operations();
        return startedNothing(known) || (!operations.isEmpty()
                && operations.values().stream().allMatch(record -> CODES.contains(code(record))));
    }

    /** Whether the last start said "not installed", and nothing has found the resource running. */
    static boolean startedNothing(ResourceOnNode known) {
        var start = known.operations().get(START);
        return start != null && code(start) == ExitCode.NOT_INSTALLED
                && known.operations().values().stream().noneMatch(record -> code(record).isHealthy());
    }

    private static ExitCode code(OpRecord record) {
        return ExitCode.of(record.exit());
    }
}
