package org.quorate.policy.outcome;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.policy.cluster.BanReason;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.GraphAction.Flag;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Ordering;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;
import org.quorate.state.work.Reason;

/**
 * Finds the reason for an action. It is the reason recorded when the action became required, else the usual
 * reason for its task, else that of a required predecessor. Pseudo actions need no reason. A reason about
 * another resource is replaced by the constraint or group that links the two.
 */
final class ActionReasons {

    private static final Set<String> CHANGES = Set.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE);
    private static final Set<String> ENDS = Set.of(Task.STOP, Task.STOPPED, Task.DEMOTE, Task.DEMOTED);
    private static final Pattern ACTION = Pattern.compile("(.+)_[a-z-]+_\\d+");

    private final Cluster cluster;
    /** The order constraints by their second resource. Filled on first use. */
    private final Map<ScheduledResource, List<Order>> orders = new HashMap<>();
    private boolean areOrdersRead;

    /** An order constraint and its first resource. */
    private record Order(String constraint, ScheduledResource first) {}

    ActionReasons(Cluster cluster) {
        this.cluster = cluster;
    }

    Optional<Reason> of(GraphAction action) {
        var noted = noted(action);
        var resource = action.resource();
        if (resource.isEmpty() || noted.filter(reason -> isOfAnother(reason, resource.get())).isEmpty()) {
            return noted;
        }
        if (action.task().equals(Task.MONITOR)) {
            return ofKind(action);
        }
        return CHANGES.contains(action.task()) ? binding(resource.get()).or(() -> noted) : noted;
    }

    private static Optional<Reason> noted(GraphAction action) {
        if (action.reason().isPresent() || action.is(Flag.PSEUDO)) {
            return action.reason();
        }
        return ofKind(action).or(() -> action.firsts().stream().map(GraphAction.Link::first)
                .filter(first -> !first.is(Flag.OPTIONAL)).map(GraphAction::reason).flatMap(Optional::stream)
                .findFirst())
                .or(() -> Optional.of(Reason.of(Reason.Kind.ORDER, "action", action.key())));
    }

    private static Optional<Reason> ofKind(GraphAction action) {
        var resource = action.resource().map(ScheduledResource::id).orElse("");
        var node = action.node().map(Node::name).orElse("");
        return switch (action.task()) {
            case Task.START, Task.MIGRATE_FROM -> reason(Reason.Kind.NOT_RUNNING, resource, node);
            case Task.PROMOTE, Task.DEMOTE -> reason(Reason.Kind.ROLE, resource, node);
            case Task.STOP -> action.resource().flatMap(one -> one.placement().assignedTo()).isEmpty()
                    ? forbidden(action).or(() -> reason(Reason.Kind.NO_NODE, resource, node))
                    : Optional.empty();
            case Task.MONITOR -> action.intervalMs() == 0
                    ? reason(Reason.Kind.UNKNOWN_STATE, resource, node)
                    : Optional.of(Reason.of(Reason.Kind.WATCH, "resource", resource, "operation",
                            action.task() + "_" + action.intervalMs()));
            default -> Optional.empty();
        };
    }

    /** Why the resource is banned from the node on which it stops. */
    private static Optional<Reason> forbidden(GraphAction action) {
        return action.resource().filter(Primitive.class::isInstance).map(Primitive.class::cast)
                .flatMap(primitive -> action.node().map(node -> primitive.allowed().get(node))
                        .flatMap(weight -> BanReason.of(primitive, weight)));
    }

    private static Optional<Reason> reason(Reason.Kind kind, String resource, String node) {
        return Optional.of(Reason.of(kind, "node", node, "resource", resource));
    }

    // ----- reasons that come from another resource

    private static boolean isOfAnother(Reason reason, ScheduledResource resource) {
        var action = ACTION.matcher(reason.facts().getOrDefault("action", ""));
        var named = action.matches() ? action.group(1) : reason.facts().getOrDefault("resource", "");
        return !named.isEmpty() && withAncestors(resource).stream().noneMatch(one -> one.id().equals(named)
                || ScheduledResource.withoutNumber(one.id()).equals(ScheduledResource.withoutNumber(named)));
    }

    /** The resource and its ancestors. */
    private static List<ScheduledResource> withAncestors(ScheduledResource resource) {
        var all = new ArrayList<ScheduledResource>();
        for (var one = Optional.of(resource); one.isPresent(); one = one.get().parent()) {
            all.add(one.get());
        }
        return all;
    }

    /** The first constraint or group that ties the resource to one that changes. */
    private Optional<Reason> binding(ScheduledResource resource) {
        for (var own : withAncestors(resource)) {
            var found = ordered(own).or(() -> grouped(own)).or(() -> colocated(own));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<Reason> ordered(ScheduledResource own) {
        if (!areOrdersRead) {
            areOrdersRead = true;
            cluster.orderings().forEach(this::read);
        }
        return orders.getOrDefault(own, List.of()).stream().filter(order -> isChanged(order.first()))
                .findFirst()
                .map(order -> reason(order, own));
    }

    /** Keeps only the mandatory, configured orderings that do not begin with a stop or demote. */
    private void read(Ordering ordering) {
        var first = ordering.first().resource();
        var then = ordering.then().resource();
        boolean isStrong = ordering.relations().contains(Relation.FIRST_IMPLIES_THEN)
                || ordering.relations().contains(Relation.UNRUNNABLE_FIRST_BLOCKS);
        if (first != null && then != null && isStrong && !ordering.constraint().isEmpty()
                && !ENDS.contains(ordering.first().task())) {
            orders.computeIfAbsent(then, _ -> new ArrayList<>()).add(new Order(ordering.constraint(), first));
        }
    }

    private static Reason reason(Order order, ScheduledResource then) {
        boolean startsAnew = order.first().primitives().stream()
                .allMatch(one -> one.placement().assignedTo().isPresent());
        var facts = new TreeMap<>(Map.of("constraint", order.constraint(), "first", order.first().id(),
                "then", then.id()));
        if (startsAnew) {
            facts.put("again", "true");
        }
        return new Reason(Reason.Kind.ORDER, facts);
    }

    private static boolean isChanged(ScheduledResource resource) {
        return resource.primitives().stream()
                .flatMap(one -> CHANGES.stream().flatMap(task -> one.schedule().actions(task)
                        .stream()))
                .anyMatch(action -> !action.is(Flag.OPTIONAL));
    }

    private static Optional<Reason> grouped(ScheduledResource own) {
        var group = own.parent().filter(Group.class::isInstance);
        if (group.isEmpty()) {
            return Optional.empty();
        }
        var before = group.get().children().subList(0, group.get().children().indexOf(own));
        return before.reversed().stream().filter(ActionReasons::isChanged).findFirst()
                .map(first -> Reason.of(Reason.Kind.GROUP, "group",
                        ScheduledResource.withoutNumber(group.get().id()),
                        "with",
                        ScheduledResource.withoutNumber(first.id())));
    }

    private Optional<Reason> colocated(ScheduledResource own) {
        return cluster.colocations().stream()
                .filter(one -> one.isConfigured() && one.dependent() == own && isChanged(one.primary()))
                .findFirst()
                .map(one -> Reason.of(Reason.Kind.COLOCATION, "constraint", one.id(), "with",
                        one.primary().id(),
                        "score", one.score().toString()));
    }
}
