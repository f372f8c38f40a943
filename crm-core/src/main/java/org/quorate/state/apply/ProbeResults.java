package org.quorate.state.apply;

import java.util.List;
import java.util.Objects;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Progress.Ending;
import org.quorate.state.ResourceStatus;
import org.quorate.state.RuleChange;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.OtherOwner;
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
     * if the node never had it. If any incarnation of the node may have it, it must be stopped. With
     * graces such a probe is kept and ends as FAILED, so that no start follows it.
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
                var freed = Owners.withoutEarlier(Owners.released(state, run, result.action()), run.node(),
                        run.incarnation());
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
     * Handles a resource that was found running. This incarnation keeps it if no other node may own it.
     * Otherwise it must be stopped. A failure from a recurring monitor is kept, because a monitor reports
     * only changes and the probe may be older.
     */
    private static ResourceStatus reattached(ClusterState state, ResourceStatus status, Run run,
            Activity.Active active, Command.ActionResult result) {
        var key = run.key();
        var owns = switch (Claim.of(state.configuration(), run.resource())) {
            case START -> true;
            case PROMOTE -> active.role() == Role.PROMOTED;
            case NOTHING -> false;
        };
        var overtakers = overtakers(state, run);
        var others = (owns && status.owners().stream().anyMatch(owner -> !owner.node().equals(run.node())
                && isRival(state, run, owner) && !overtakers.contains(owner.node())
                && !isLatecomer(state, run, owner)))
                || (active.role() == Role.PROMOTED && isAnotherPromoted(state, run.resource()));
        var before = status.on(run.node());
        Activity activity = others || (owns && isGivenAway(state, run, result.result()))
                ? new Activity.Failing(active.role(), key)
                : MonitorResults.standing(before).orElse(active);
        var known = before.withActivity(activity).withOperation(key, result.result());
        var owned = owns
                ? Results.taken(state, active.role() == Role.PROMOTED
                        ? status
                        : Owners.demoted(state, run, result.action()), run, result)
                : Owners.withoutEarlier(Owners.released(state, run, result.action()), run.node(),
                        run.incarnation());
        for (var second : overtakers) {
            owned = owned.with(second, owned.on(second).withActivity(failing(false)));
        }
        return owned.with(run.node(), known);
    }

    /**
     * The nodes that reported an at-least-one resource between the return of its former owner and this probe
     * of that owner. Their instances count as found second, so the order of the results decides nothing.
     */
    private static List<NodeName> overtakers(ClusterState state, Run run) {
        if (!RuleChange.GRACES.isInForce(state) || !Graces.mayGiveBack(state, run.resource(), run.node())
                || Claims.isExclusive(state, run.resource())
                || !RuleChange.RETURNING_OWNERS.isInForce(state)) {
            return List.of();
        }
        var status = state.resource(run.resource());
        long returned = Objects.requireNonNull(state.nodes().get(run.node())).changedAt();
        if (status.owners().stream().anyMatch(owner -> owner.is(run.node(), run.incarnation()))) {
            return List.of();
        }
        return status.owners().stream().filter(owner -> owner.grantedAt() > returned)
                .map(PossibleOwner::node)
                .filter(node -> status.on(node).activity().equals(new Activity.Active(Role.STARTED)))
                .toList();
    }

    /** An at-least-one resource keeps its lost owners, and they are no reason to stop it after a hiccup. */
    private static boolean isRival(ClusterState state, Run run, PossibleOwner owner) {
        return !RuleChange.GRACES.isInForce(state) || !owner.isLost()
                || Claims.isExclusive(state, run.resource());
    }

    /**
     * Whether that owner came after this incarnation, and is not known to run the resource. A probe after a
     * refresh then finds only what the log had accepted before, so the instance stays healthy.
     */
    private static boolean isLatecomer(ClusterState state, Run run, PossibleOwner other) {
        var status = state.resource(run.resource());
        return RuleChange.ENDING_FORFEITURES.isInForce(state)
                && !(status.on(other.node()).activity() instanceof Activity.Active)
                && status.owners().stream().anyMatch(
                        own -> own.is(run.node(), run.incarnation()) && own.grantedAt() < other.grantedAt());
    }

    /** A paused resource has no address and may have slept through another owner, so it needs a record. */
    private static boolean isGivenAway(ClusterState state, Run run, OpRecord record) {
        return record.status() == OpRecord.Status.PAUSED
                ? !Graces.mayGiveBack(state, run.resource(), run.node())
                : Graces.isForfeited(state, run.resource(), run.node());
    }

    /** Whether another instance may be promoted, in a globally unique clone with one promotion. */
    private static boolean isAnotherPromoted(ClusterState state, ResourceId instance) {
        return Claims.hasExclusivePromotion(state, instance)
                && !OtherOwner.promoted(state, instance).isEmpty();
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
