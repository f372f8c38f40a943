package org.quorate.state.apply;

import java.time.Duration;
import java.util.ArrayList;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.model.Operation;
import org.quorate.model.Problem;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Failures;
import org.quorate.state.Fencing;
import org.quorate.state.OpRecord;
import org.quorate.state.Outcome;
import org.quorate.state.Progress.Ending;
import org.quorate.state.Refusals;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.ResourceStatus;
import org.quorate.state.RuleChange;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.FormerOwners;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Presences;
import org.quorate.state.ownership.Requests;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Applies the results of actions. For exit codes see OCF resource agent API 1.1, "Return codes". For which of
 * them are failures see Pacemaker Explained, "Resource Operations".
 */
final class Results {

    static final int OK = 0;
    static final int RUNNING_PROMOTED = 8;
    static final int FAILED_PROMOTED = 9;
    static final int DEGRADED = 190;
    static final int DEGRADED_PROMOTED = 191;

    private static final String START = Operation.key(Task.START.word(), Duration.ZERO);

    private Results() {}

    static Applied ended(ClusterState state, Command.ActionResult result) {
        var found = state.progress().transition().action(result.action());
        if (found.isEmpty()) {
            return Applied.refused(state, "action " + result.action(), "is not in the current transition");
        }
        if (state.progress().hasEnded(found.get())) {
            return Applied.duplicate(state);
        }
        var node = state.nodes().get(result.node());
        if (node == null || !node.isMember() || !node.incarnation().equals(result.incarnation())) {
            return Applied.refused(state, "action " + result.action(),
                    "incarnation " + result.incarnation() + " of " + result.node() + " is not a member");
        }
        if (!found.get().work().isFor(result.node(), result.incarnation())) {
            return Applied.refused(state, "action " + result.action(),
                    "is not for incarnation " + result.incarnation() + " of " + result.node());
        }
        return switch (found.get().work()) {
            case Run run -> ran(state, run, result);
            case Work.Cancel cancel -> {
                var status = state.resource(cancel.resource());
                var known = status.on(cancel.node()).withoutOperation(cancel.key());
                var after = succeeded(state.with(cancel.resource(), status.with(cancel.node(), known)),
                        result.action());
                yield Applied.noted(withoutMonitors(after, cancel.resource(), result.action(),
                        run -> run.node().equals(cancel.node()) && run.key().equals(cancel.key())));
            }
            case Work.Fence fence -> fenced(state, fence, result);
        };
    }

    /** Applies a batch in order. A refused or duplicate result does not affect the others. */
    static Applied ended(ClusterState before, Command.ActionResults several) {
        var state = before;
        boolean isRelevant = false;
        boolean hadEffect = false;
        var problems = new ArrayList<Problem>();
        for (var result : several.results()) {
            var applied = ended(state, result);
            state = applied.state();
            isRelevant |= applied.weight() == Applied.Weight.RELEVANT;
            switch (applied.outcome()) {
                case Outcome.Accepted _ -> hadEffect = true;
                case Outcome.Refused(var why) -> problems.addAll(why);
                case Outcome.Duplicate _ -> {
                }
            }
        }
        if (hadEffect) {
            return isRelevant ? Applied.relevant(state) : Applied.noted(state);
        }
        return problems.isEmpty() ? Applied.duplicate(state) : Applied.refused(state, problems);
    }

    /**
     * Ends the earlier monitor actions that a stop or cancel overtook before their first result reached the
     * log. They count as succeeded, because their node may have seen that result and run the following
     * actions.
     */
    private static ClusterState withoutMonitors(ClusterState state, ResourceId resource, ActionId by,
            Predicate<Run> which) {
        var progress = state.progress();
        for (var action : progress.transition().with(resource)) {
            if (action.work() instanceof Run run && run.isRecurring() && action.id().compareTo(by) < 0
                    && !progress.hasEnded(action) && which.test(run)) {
                progress = progress.with(action.id(), Ending.SUCCEEDED);
            }
        }
        return state.withProgress(progress);
    }

    private static Applied fenced(ClusterState state, Work.Fence fence, Command.ActionResult result) {
        var ending = result.result().exit() == OK ? Ending.SUCCEEDED : Ending.FAILED;
        var fencing = new Fencing(fence.target(), fence.device().value(), ending, result.at());
        var after = state.withProgress(state.progress().with(result.action(), ending));
        var target = state.nodes().get(fence.target());
        if (ending == Ending.FAILED || target == null) {
            return Applied.relevant(Presences.noted(after, fencing));
        }
        if (!target.incarnation().equals(fence.incarnation())) {
            return Applied.relevant(
                    Presences.noted(Owners.fenced(after, fence.target(), fence.incarnation()), fencing));
        }
        return Applied.relevant(Presences.fenced(after, fence.target(), target, fencing));
    }

    private static Applied ran(ClusterState state, Run run, Command.ActionResult result) {
        return run.isProbe() ? ProbeResults.probed(state, run, result) : acted(state, run, result);
    }

    private static Applied acted(ClusterState state, Run run, Command.ActionResult result) {
        var status = state.resource(run.resource());
        var known = status.on(run.node());
        if (run.task() == Task.MIGRATE_TO && result.result().status() == OpRecord.Status.COULD_NOT_RUN) {
            // The migration did not begin, so the resource still runs. Its monitors may have been cancelled.
            var after = state.with(run.resource(), status.with(run.node(), unwatched(known)));
            return Applied.relevant(
                    after.withProgress(after.progress().with(result.action(), Ending.FAILED)));
        }
        if (!isExpected(run, result.result().exit())
                && !Refusals.hadNothingToStop(state, run, result.result())) {
            var isPromoted = isPromoted(result.result())
                    && Claims.isOwnedWherePromoted(state, run.resource());
            var failing = failed(state, known, run, result.result(), isPromoted ? Role.PROMOTED : run.role());
            var owned = isPromoted ? taken(state, status, run, result) : status;
            var after = state.with(run.resource(), owned.with(run.node(), failing));
            after = after.withProgress(after.progress().with(result.action(), Ending.FAILED));
            return Applied.relevant(Requests.ended(after, run.resource(), run.node(), Ending.FAILED));
        }
        var after = Owners.promotionsTakenOver(succeeded(
                state.with(run.resource(), succeeded(state, known, run, result)), result.action()), run,
                result.action());
        after = FormerOwners.after(after, run);
        if (run.task().endsMonitors()) {
            after = withoutMonitors(after, run.resource(), result.action(),
                    monitor -> monitor.node().equals(run.node()));
        }
        return Applied.noted(Requests.ended(after, run.resource(), run.node(), Ending.SUCCEEDED));
    }

    static ResourceStatus succeeded(ClusterState state, ResourceOnNode known, Run run,
            Command.ActionResult result) {
        var status = state.resource(run.resource());
        var record = result.result();
        return switch (run.task()) {
            case START, MIGRATE_FROM ->
                Owners.started(state, run, result.action()).with(run.node(), started(known, run, record));
            case PROMOTE -> Owners.takenOver(state, run, result.action()).with(run.node(),
                    inRole(known, run, record));
            case DEMOTE -> demoted(state, run, result.action()).with(run.node(), inRole(known, run, record));
            case MONITOR -> status.with(run.node(), known.withOperation(run.key(), record));
            case NOTIFY -> status;
            case RELOAD -> status.with(run.node(), reloaded(known, record));
            // The source stays a possible owner until its stop.
            case MIGRATE_TO -> status.with(run.node(), foundInactive(known, result.action()));
            case STOP ->
                Owners.stopped(state, run, result.action()).with(run.node(),
                        foundInactive(known, result.action()));
        };
    }

    /** A globally unique instance keeps its owner after a demote. */
    private static ResourceStatus demoted(ClusterState state, Run run, ActionId by) {
        return Claims.isOfPromotion(state, run.resource())
                ? Owners.stopped(state, run, by)
                : Owners.demoted(state, run, by);
    }

    /** The start record takes the digests of the reload. */
    private static ResourceOnNode reloaded(ResourceOnNode known, OpRecord record) {
        var start = known.operations().get(START);
        return start == null
                ? known
                : known.withOperation(START, start.with(record.digest(), record.reloadable()));
    }

    /** Records a change of role. The node has cancelled the monitors of the old role. */
    private static ResourceOnNode inRole(ResourceOnNode known, Run run, OpRecord record) {
        return unwatched(known).withActivity(new Activity.Active(run.role())).withOperation(run.key(),
                record);
    }

    private static ResourceOnNode unwatched(ResourceOnNode known) {
        var operations = new TreeMap<>(known.operations());
        operations.keySet().removeIf(MonitorResults::isRecurring);
        return known.withOperations(operations);
    }

    /** Records the resource as stopped, unless a later action already has a result. */
    static ResourceOnNode foundInactive(ResourceOnNode known, ActionId by) {
        return known.operations().values().stream().anyMatch(later -> later.action().compareTo(by) > 0)
                ? known
                : known.withActivity(new Activity.Inactive()).withOperations(new TreeMap<>());
    }

    /** A migrate_from is recorded as a start too. */
    private static ResourceOnNode started(ResourceOnNode known, Run run, OpRecord record) {
        var operations = new TreeMap<String, OpRecord>();
        operations.put(START, record);
        return known.withActivity(new Activity.Active(run.role())).withOperations(operations);
    }

    private static ResourceOnNode failed(ClusterState state, ResourceOnNode known, Run run, OpRecord record,
            Role role) {
        var activity = switch (run.task()) {
            case STOP -> new Activity.StopFailed(roleBefore(known));
            case DEMOTE, RELOAD, MIGRATE_TO -> new Activity.Failing(roleBefore(known), run.key());
            case START, PROMOTE, MONITOR, NOTIFY, MIGRATE_FROM -> new Activity.Failing(role, run.key());
        };
        return counted(state, known, run.key(), record).withActivity(activity).withOperation(run.key(),
                record);
    }

    static Role roleBefore(ResourceOnNode known) {
        return switch (known.activity()) {
            case Activity.Active(var role) -> role;
            case Activity.Failing(var role, _) -> role;
            case Activity.StopFailed(var role) -> role;
            case Activity.Unknown _,Activity.Inactive _ -> Role.STARTED;
        };
    }

    static ResourceOnNode counted(ClusterState state, ResourceOnNode known, String key, OpRecord failure) {
        var failures = new TreeMap<>(known.failures());
        var before = failures.get(key);
        failures.put(key, new Failures(before == null ? 1 : before.count() + 1, failure,
                RuleChange.GRACES.isInForce(state) ? Failures.inARow(known, key, failure) : 0));
        return known.withFailures(failures);
    }

    static boolean isPromoted(OpRecord record) {
        return record.exit() == RUNNING_PROMOTED || record.exit() == DEGRADED_PROMOTED
                || record.exit() == FAILED_PROMOTED;
    }

    private static boolean isUnpromoted(OpRecord record) {
        return record.exit() == OK || record.exit() == DEGRADED;
    }

    /** Makes this incarnation a possible owner, in place of the node's earlier ones. */
    static ResourceStatus taken(ClusterState state, ResourceStatus status, Run run,
            Command.ActionResult result) {
        return Owners.found(state, status, run, result.action(), !isUnpromoted(result.result()));
    }

    /** A notification never fails, whatever its exit code. */
    private static boolean isExpected(Run run, int exit) {
        if (!run.isRecurring()) {
            return exit == OK || run.task() == Task.NOTIFY;
        }
        return MonitorResults.isFine(run.role(), exit);
    }

    static ClusterState succeeded(ClusterState state, ActionId action) {
        return state.withProgress(state.progress().with(action, Ending.SUCCEEDED));
    }
}
