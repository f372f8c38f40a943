package org.quorate.decision.actions;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.decision.fencing.FenceFeasibility;
import org.quorate.decision.fencing.FencePlan;
import org.quorate.decision.situation.History;
import org.quorate.decision.situation.Observed;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.Operation;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.rules.ResourceOptions.Control;
import org.quorate.state.Activity;
import org.quorate.state.ownership.Claims;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;

/** Creates the actions that policy's plan lacks: fencing, and those of removed resources. */
public final class Recovery {

    private static final String DEMOTE = Operation.key(Work.Task.DEMOTE.word(), Duration.ZERO);

    private Recovery() {}

    /**
     * One action for each node that must and can be fenced, unless one is in flight. An action against an
     * earlier incarnation does not count, because it may have acted before this one started.
     */
    public static List<Draft> fences(Situation situation, FencePlan plan) {
        var drafts = new ArrayList<Draft>();
        plan.needs().forEach((target, reason) -> {
            var node = situation.node(target);
            var isUnderWay = situation.inFlight().stream()
                    .anyMatch(a -> a.work() instanceof Work.Fence fence && fence.target().equals(target)
                            && node.filter(n -> n.incarnation().equals(fence.incarnation())).isPresent());
            if (!isUnderWay && node.isPresent()
                    && plan.feasibilities()
                            .get(target) instanceof FenceFeasibility.Possible(var device, var by, _)) {
                drafts.add(Draft.fresh(new Work.Fence(target, node.get().incarnation(), by, device,
                        situation.options().fencing().timeout(), FencePlan.kind(situation)), reason));
            }
        });
        return drafts;
    }

    /**
     * Takes removed resources down on all managed nodes. A promoted one is demoted first. One that a node may
     * own, but is not known to run, is probed. The actions of one resource and node are listed in order.
     */
    public static List<Draft> removals(Situation situation) {
        var drafts = new ArrayList<Draft>();
        if (situation.options().membership().maintenance()
                || !situation.options().removed().stopResources()) {
            return drafts;
        }
        for (var history : situation.removed()) {
            var why = Reason.of(Reason.Kind.REMOVED, "resource", history.resource().value());
            history.on().forEach((node, observed) -> {
                if (isManaged(situation, node)) {
                    removal(history, node, observed).forEach(
                            task -> run(situation, history.resource(), node, task, why)
                                    .ifPresent(drafts::add));
                }
            });
        }
        return drafts;
    }

    private static List<Work.Task> removal(History history, NodeName node, Observed observed) {
        if (observed.inFlight().stream().anyMatch(Recovery::isStop)) {
            return List.of();
        }
        return switch (observed.activity()) {
            case Activity.Active(var role) -> down(role);
            case Activity.Failing(var role, var key) ->
                key.equals(DEMOTE) ? List.of(Work.Task.STOP) : down(role);
            case Activity.StopFailed _ -> List.of();
            case Activity.Unknown _,Activity.Inactive _ -> observed.inFlight().isEmpty()
                    && history.status().owners().stream().anyMatch(owner -> owner.node().equals(node))
                            ? List.of(Work.Task.MONITOR)
                            : List.of();
        };
    }

    private static List<Work.Task> down(Role role) {
        return role == Role.PROMOTED ? List.of(Work.Task.DEMOTE, Work.Task.STOP) : List.of(Work.Task.STOP);
    }

    /**
     * Stops the source of a migration, unless the plan does. Only a migration leaves an inactive possible
     * owner of a resource that runs elsewhere. The target of a failed migrate_to may hold half a service, so
     * it is stopped even if the plan starts the resource there. So is a target whose migrate_from was
     * dropped, even if the resource starts nowhere.
     */
    public static List<Draft> leftovers(Situation situation, List<Draft> drafts) {
        var left = new ArrayList<Draft>();
        for (var resource : situation.resources().values()) {
            var history = resource.history();
            if (!Claims.isExclusive(situation.state(), resource.id())
                    || resource.options().control() != Control.MANAGED
                    || situation.options().membership().maintenance()) {
                continue;
            }
            history.status().owners().stream().filter(owner -> !owner.isLost())
                    .filter(owner -> !history.activeNodes().isEmpty() || owner.isArriving())
                    .filter(owner -> isManaged(situation, owner.node()) && !history.isActiveOn(owner.node()))
                    .filter(owner -> drafts.stream().noneMatch(draft -> draft.work() instanceof Work.Run run
                            && run.resource().equals(resource.id()) && run.node().equals(owner.node())
                            && (run.task() == Work.Task.STOP || !hasFailedToLeave(situation, history))))
                    .flatMap(owner -> run(situation, resource.id(), owner.node(), Work.Task.STOP,
                            Reason.of(Reason.Kind.POSSIBLE_OWNER, "node", owner.node().value())).stream())
                    .forEach(left::add);
        }
        return left;
    }

    /** Whether a migrate_to has failed, and no stop has begun since. */
    private static boolean hasFailedToLeave(Situation situation, History history) {
        return history.on().values().stream().anyMatch(
                observed -> observed.activity() instanceof Activity.Failing(_, var key)
                        && key.equals("migrate_to_0"))
                && situation.inFlight().stream().filter(Recovery::isStop)
                        .noneMatch(stop -> stop.work().subject().equals(Optional.of(history.resource())));
    }

    private static boolean isManaged(Situation situation, NodeName node) {
        return situation.node(node).filter(view -> view.availability().isManaged()).isPresent();
    }

    private static boolean isStop(org.quorate.state.work.Action action) {
        return action.work() instanceof Work.Run run && run.task() == Work.Task.STOP;
    }

    /** A stop, a demote or a probe. */
    private static Optional<Draft> run(Situation situation, ResourceId resource, NodeName node,
            Work.Task task,
            Reason why) {
        var key = Operation.key(task.word(), Duration.ZERO);
        var timeout = situation.state().definition(resource)
                .map(primitive -> situation.attributes().timeout(primitive, key))
                .orElse(Operation.DEFAULT_TIMEOUT);
        return situation.node(node)
                .map(view -> new Work.Run(node, view.incarnation(), resource, task, Duration.ZERO,
                        task == Work.Task.DEMOTE ? Role.UNPROMOTED : Role.STOPPED, timeout))
                .map(work -> Draft.fresh(work, why));
    }
}
