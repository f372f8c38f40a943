package org.quorate.state.apply;

import org.quorate.model.Claim;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Progress.Ending;
import org.quorate.state.ResourceStatus;
import org.quorate.state.RuleChange;
import org.quorate.state.ownership.Owners;
import org.quorate.state.work.Work.Run;

/** Applies the results of probes, and reattaches the resources that they find running. */
final class ProbeResults {

    private static final int ARGUMENTS = 2;
    private static final int NOT_INSTALLED = 5;
    private static final int NOT_RUNNING = 7;

    private ProbeResults() {}

    /**
     * Applies a probe of a new incarnation or after a refresh. Its finding replaces the known state. A probe
     * that finds the resource active ends as FAILED, which blocks the actions planned for an inactive
     * resource.
     *
     * <p>An agent that is missing, or lacks its software, proves nothing. The resource then counts as stopped
     * if the node never had it. If any incarnation of the node may have it, it must be stopped. Such
     * a probe is kept and ends as FAILED, so that no start follows it.
     */
    static Applied probed(ClusterState state, Run run, Command.ActionResult result) {
        var status = state.resource(run.resource());
        var record = result.result();
        var before = status.on(run.node());
        var isPromotable = isPromotable(state, run.resource());
        var found = couldNotCheck(record) && Owners.mayHave(status, run, result.action())
                ? failing(isPromotable)
                : found(record, isPromotable);
        return switch (found) {
            case Activity.Inactive _ -> {
                var freed = Owners.superseded(Owners.stopped(state, run, result.action()), run);
                var known = Results.foundInactive(before, result.action());
                if (RuleChange.GRACES.isInForce(state) && couldNotCheck(record)
                        && known.operations().isEmpty()) {
                    yield foundSomething(state.with(run.resource(),
                            freed.with(run.node(), known.withOperation(run.key(), record))), result);
                }
                yield Applied.noted(
                        Results.succeeded(state.with(run.resource(), freed.with(run.node(), known)),
                                result.action()));
            }
            case Activity.Active active -> foundSomething(
                    state.with(run.resource(), reattached(state, status, run, active, result)), result);
            case Activity.Failing failing -> {
                var known = Results.counted(state, before, run.key(), record).withActivity(failing)
                        .withOperation(run.key(), record);
                var owned = Claim.of(state.configuration(), run.resource()) == Claim.NOTHING
                        ? status
                        : Results.taken(state, status, run, result);
                yield foundSomething(state.with(run.resource(), owned.with(run.node(), known)), result);
            }
            case Activity.Unknown _,Activity.StopFailed _ ->
                throw new IllegalStateException("no probe finds this");
        };
    }

    private static Applied foundSomething(ClusterState state, Command.ActionResult result) {
        return Applied.relevant(state.withProgress(state.progress().with(result.action(), Ending.FAILED)));
    }

    /**
     * Handles a resource that was found running. A failure from a recurring monitor is kept, because a
     * monitor reports only changes and the probe may be older.
     */
    private static ResourceStatus reattached(ClusterState state, ResourceStatus status, Run run,
            Activity.Active active, Command.ActionResult result) {
        var choice = SecondInstances.choose(state, run, active.role(), result.result());
        var before = status.on(run.node());
        Activity activity = choice.why().stays()
                ? MonitorResults.standing(before).orElse(active)
                : new Activity.Failing(active.role(), run.key());
        var owned = SecondInstances.isClaimed(state, run, active.role())
                ? Results.taken(state, active.role() == Role.PROMOTED
                        ? status
                        : Owners.demoted(state, run, result.action()), run, result)
                : Owners.superseded(Owners.stopped(state, run, result.action()), run);
        for (var second : choice.displaced()) {
            owned = owned.with(second, owned.on(second).withActivity(failing(false)));
        }
        return owned.with(run.node(),
                before.withActivity(activity).withOperation(run.key(), result.result()));
    }

    static boolean isPromotable(ClusterState state, ResourceId resource) {
        return state.configuration().cloneOf(resource).filter(Resource.Clone::isPromotable).isPresent();
    }

    /**
     * Whether the agent could not check, because it or its software is missing or its parameters are invalid.
     */
    private static boolean couldNotCheck(OpRecord record) {
        return record.status() == OpRecord.Status.NOT_INSTALLED || record.exit() == NOT_INSTALLED
                || record.exit() == ARGUMENTS;
    }

    private static Activity failing(boolean isPromotable) {
        return new Activity.Failing(isPromotable ? Role.UNPROMOTED : Role.STARTED, "monitor_0");
    }

    private static Activity found(OpRecord record, boolean isPromotable) {
        if (couldNotCheck(record)) {
            return new Activity.Inactive();
        }
        return switch (record.exit()) {
            case Results.OK, Results.DEGRADED ->
                new Activity.Active(isPromotable ? Role.UNPROMOTED : Role.STARTED);
            case Results.RUNNING_PROMOTED, Results.DEGRADED_PROMOTED -> new Activity.Active(Role.PROMOTED);
            case NOT_RUNNING -> new Activity.Inactive();
            case Results.FAILED_PROMOTED -> new Activity.Failing(Role.PROMOTED, "monitor_0");
            default -> failing(isPromotable);
        };
    }
}
