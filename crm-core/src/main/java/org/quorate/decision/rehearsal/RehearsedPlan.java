package org.quorate.decision.rehearsal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.text.EnumWords;
import org.quorate.policy.Plan;
import org.quorate.policy.Plan.Change;
import org.quorate.policy.Plan.Place;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Sums the actions of a rehearsal up as a plan. */
final class RehearsedPlan {

    private static final Place NOWHERE = new Place("", "");

    private final ClusterState before;
    private final Rehearsal rehearsal;

    private RehearsedPlan(ClusterState before, Rehearsal rehearsal) {
        this.before = before;
        this.rehearsal = rehearsal;
    }

    static Plan of(ClusterState before, Rehearsal rehearsal, List<String> warnings) {
        var plan = new RehearsedPlan(before, rehearsal);
        return new Plan(plan.steps(), plan.changes(), warnings);
    }

    static Plan.What what(Work work) {
        return switch (work) {
            case Run run -> new Plan.What(run.task().word(), run.resource().value(), run.node().value(),
                    run.interval().toMillis(), run.task() == Task.NOTIFY
                            ? run.told().getOrDefault("notify_type", "") + "_"
                                    + run.told().getOrDefault("notify_operation", "")
                            : "",
                    false);
            case Work.Cancel cancel ->
                new Plan.What("cancel", cancel.resource().value(), cancel.node().value(), 0, cancel.key(),
                        false);
            case Work.Fence fence ->
                new Plan.What("fence", "", fence.target().value(), 0, EnumWords.word(fence.kind()), false);
        };
    }

    /** An action without prerequisites follows the last action of the transition before it. */
    private List<Plan.Step> steps() {
        var steps = new ArrayList<Plan.Step>();
        for (var transition : rehearsal.transitions()) {
            var earlier = steps.isEmpty() ? List.<Integer>of() : List.of(steps.size());
            var numbers = new HashMap<ActionId, Integer>();
            for (var action : transition) {
                numbers.put(action.id(), steps.size() + 1);
                var after = action.after().stream().flatMap(id -> Stream.ofNullable(numbers.get(id)))
                        .toList();
                steps.add(new Plan.Step(steps.size() + 1, what(action.work()), Optional.of(action.reason()),
                        after.isEmpty() ? earlier : after, Map.of()));
            }
        }
        return steps;
    }

    private List<Change> changes() {
        var changes = new ArrayList<Change>();
        var byResource = new LinkedHashMap<ResourceId, Map<NodeName, List<Action>>>();
        for (var action : rehearsal.transitions().stream().flatMap(List::stream).toList()) {
            if (action.work() instanceof Work.Fence fence) {
                changes.add(new Change("Fence", "", new Place(fence.target().value(), ""),
                        new Place("", EnumWords.word(fence.kind())), false, Optional.of(action.reason())));
            } else if (action.work() instanceof Run run && run.task() != Task.MONITOR
                    && run.task() != Task.NOTIFY) {
                byResource.computeIfAbsent(run.resource(), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(run.node(), _ -> new ArrayList<>()).add(action);
            }
        }
        byResource.forEach((id, nodes) -> changes.addAll(joined(id, nodes.entrySet().stream()
                .flatMap(node -> change(id, node.getKey(), node.getValue()).stream()).toList())));
        return changes;
    }

    static Role role(ClusterState state, ResourceId id, NodeName node) {
        return switch (state.resource(id).on(node).activity()) {
            case Activity.Active(var role) -> role;
            case Activity.Failing(var role, _) -> role;
            case Activity.StopFailed(var role) -> role;
            case Activity.Inactive _,Activity.Unknown _ -> Role.STOPPED;
        };
    }

    private Optional<Change> change(ResourceId id, NodeName node, List<Action> actions) {
        var from = role(before, id, node);
        var to = role(rehearsal.state(), id, node);
        var tasks = actions.stream().map(action -> ((Run) action.work()).task()).toList();
        var reason = reason(id, actions.getFirst().reason());
        var verb = verb(from, to, tasks, reason);
        if (actions.stream().anyMatch(rehearsal::hasFailed) && from == to) {
            var last = actions.stream().filter(rehearsal::hasFailed).toList().getLast();
            return Optional.of(new Change(verb.orElse("Start"), id.value(), place(node, from),
                    new Place(node.value(), ""), true, Optional.of(Reason.of(Reason.Kind.FAILED, "node",
                            node.value(), "operation", ((Run) last.work()).key()))));
        }
        return verb.map(word -> new Change(word, id.value(), place(node, from), place(node, to), false,
                Optional.of(reason)));
    }

    private static Optional<String> verb(Role from, Role to, List<Task> tasks, Reason reason) {
        if (to == Role.STOPPED) {
            return Optional.of("Stop").filter(_ -> from != Role.STOPPED);
        }
        if (from != Role.STOPPED && tasks.contains(Task.STOP)) {
            return Optional.of(reason.kind() == Reason.Kind.FAILED ? "Recover" : "Restart");
        }
        if (to == Role.PROMOTED && tasks.contains(Task.PROMOTE)) {
            return Optional.of(from == Role.PROMOTED ? "Re-promote" : "Promote");
        }
        if (from == Role.STOPPED) {
            return Optional.of(tasks.contains(Task.MIGRATE_FROM) ? "Migrate" : "Start");
        }
        return Optional.of(tasks.contains(Task.DEMOTE) ? "Demote" : "Reload");
    }

    /** Once a node is fenced, the state no longer shows that a resource starts because it was lost. */
    private Reason reason(ResourceId id, Reason given) {
        return given.kind() != Reason.Kind.NOT_RUNNING
                ? given
                : rehearsal.state().nodes().entrySet().stream()
                        .filter(node -> !node.getValue().isMember()
                                && role(before, id, node.getKey()) != Role.STOPPED)
                        .findFirst()
                        .map(node -> Reason.of(Reason.Kind.NODE_LOST, "node", node.getKey().value()))
                        .orElse(given);
    }

    private static Place place(NodeName node, Role role) {
        return role == Role.STOPPED
                ? NOWHERE
                : new Place(node.value(), role == Role.STARTED ? "" : role.word());
    }

    /** A stop on one node and a start on another are one move, unless the resource is a clone. */
    private List<Change> joined(ResourceId id, List<Change> changes) {
        var stop = changes.stream().filter(change -> change.verb().equals("Stop")).findFirst();
        var start = changes.stream().filter(change -> !change.isBlocked() && change.from().equals(NOWHERE))
                .findFirst();
        if (stop.isEmpty() || start.isEmpty() || before.configuration().cloneOf(id).isPresent()) {
            return changes;
        }
        var reason = stop.get().reason();
        var verb = start.get().verb().equals("Migrate")
                ? "Migrate"
                : reason.filter(why -> why.kind() == Reason.Kind.FAILED).isPresent() ? "Recover" : "Move";
        var rest = new ArrayList<>(changes);
        rest.removeAll(List.of(stop.get(), start.get()));
        rest.add(new Change(verb, id.value(), stop.get().from(), start.get().to(), false, reason));
        return rest;
    }
}
