package org.quorate.decision.plan;

import java.util.List;
import java.util.Optional;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Order;
import org.quorate.model.ResourceId;
import org.quorate.state.work.Reason;

/** Finds the group or constraint by which one resource depends on another, as a reason for the operator. */
public final class Bindings {

    private Bindings() {}

    /** Why a change of {@code first} affects {@code then}; empty if nothing links them directly. */
    static Optional<Reason> between(Configuration configuration, ResourceId first, ResourceId then) {
        var group = configuration.groupOf(then).filter(found -> found.members().contains(first));
        if (group.isPresent()) {
            return Optional.of(Reason.of(Reason.Kind.GROUP, "group", group.get().id().value(), "with",
                    first.value()));
        }
        for (var constraint : configuration.constraintsOn(then)) {
            if (names(configuration, constraint, first) && names(configuration, constraint, then)) {
                switch (constraint) {
                    case Order order -> {
                        return Optional.of(ordered(order));
                    }
                    case Constraint.Colocation colocation -> {
                        return Optional.of(colocated(colocation));
                    }
                    case Constraint.OrderOfSets _,Constraint.ColocationOfSets _ -> {
                        return Optional.of(Reason.of(Reason.Kind.ORDER, "constraint", constraint.id().value(),
                                "first", first.value(), "then", then.value()));
                    }
                    case Constraint.Location _,Constraint.LocationOfMany _,Constraint.Ticket _ -> {
                        // These do not link two resources.
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Completes a colocation reason with the constraint's primary and score. */
    static Reason colocated(Configuration configuration, Reason planned) {
        var id = planned.facts().getOrDefault("constraint", "");
        return ResourceId.isValid(id)
                ? configuration.constraint(new ResourceId(id)).filter(Constraint.Colocation.class::isInstance)
                        .map(Constraint.Colocation.class::cast).map(Bindings::colocated).orElse(planned)
                : planned;
    }

    private static Reason colocated(Constraint.Colocation colocation) {
        return Reason.of(Reason.Kind.COLOCATION, "constraint", colocation.id().value(), "with",
                colocation.primary().resource().value(), "score", colocation.score().toString());
    }

    private static Reason ordered(Order order) {
        return Reason.of(Reason.Kind.ORDER, "constraint", order.id().value(), "first",
                order.first().resource().value(), "then", order.then().resource().value());
    }

    private static boolean names(Configuration configuration, Constraint constraint, ResourceId primitive) {
        return constraint.resources().stream()
                .anyMatch(id -> configuration.primitivesOf(id).contains(primitive));
    }

    /**
     * The reason why a resource does not run, if one that must run before it does not.
     *
     * @param running whether a resource will run after the transition
     */
    public static Optional<Reason> missing(Configuration configuration, ResourceId then,
            java.util.function.Predicate<ResourceId> running) {
        var members = configuration.groupOf(then).map(group -> group.members()).orElse(List.of());
        var at = members.indexOf(then);
        if (at > 0 && !running.test(members.get(at - 1))) {
            return between(configuration, members.get(at - 1), then);
        }
        for (var constraint : configuration.constraintsOn(then)) {
            if (constraint instanceof Order order && order.kind() == Constraint.Kind.MANDATORY
                    && order.first().action() == Constraint.OrderedAction.START
                    && order.then().action() == Constraint.OrderedAction.START
                    && configuration.primitivesOf(order.then().resource()).getFirst().equals(then)
                    && !running.test(configuration.primitivesOf(order.first().resource()).getLast())) {
                return Optional.of(ordered(order));
            }
        }
        return Optional.empty();
    }
}
