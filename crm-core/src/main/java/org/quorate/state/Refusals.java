package org.quorate.state;

import java.util.Optional;
import java.util.Set;
import org.quorate.agent.ExitCode;
import org.quorate.state.work.Work;

/**
 * What it proves when an agent refuses to work: it or its software is missing, it lacks privileges, or its
 * parameters are wrong (docs/design/leases.md).
 */
public final class Refusals {

    private static final String START = "start_0";
    private static final String PROBE = "monitor_0";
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

    /** The probe that could not check a resource which counts as stopped.  */
    public static Optional<OpRecord> ofProbe(ResourceOnNode known) {
        return known.activity() instanceof Activity.Inactive
                ? Optional.ofNullable(known.operations().get(PROBE))
                : Optional.empty();
    }

    /**
     * Whether a stop that says "not installed" had nothing to do, and counts as done: the resource was
     * stopped, and no start has had its software since. An earlier incarnation or a migration may have left
     * something that this one does not know.
     */
    public static boolean hadNothingToStop(ClusterState state, Work.Run run, OpRecord result) {
        var status = state.resource(run.resource());
        var known = status.on(run.node());
        return RuleChange.GRACES.isInForce(state) && run.task() == Work.Task.STOP
                && code(result) == ExitCode.NOT_INSTALLED
                && (known.activity() instanceof Activity.Inactive
                        || (known.activity() instanceof Activity.Failing(_, var key) && key.equals(START)
                                && startedNothing(known)))
                && status.owners().stream().filter(owner -> owner.node().equals(run.node()))
                        .allMatch(owner -> owner.incarnation().equals(run.incarnation())
                                && !owner.isArriving());
    }

    /** Whether the last start said "not installed", and nothing has found the resource running. */
    private static boolean startedNothing(ResourceOnNode known) {
        var start = known.operations().get(START);
        return start != null && code(start) == ExitCode.NOT_INSTALLED
                && known.operations().values().stream().noneMatch(record -> code(record).isHealthy());
    }

    private static ExitCode code(OpRecord record) {
        return ExitCode.of(record.exit());
    }
}
