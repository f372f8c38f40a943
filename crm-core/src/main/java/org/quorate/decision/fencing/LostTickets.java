package org.quorate.decision.fencing;

import java.util.List;
import java.util.SortedMap;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.Constraint.Subject;
import org.quorate.model.Constraint.Ticket;
import org.quorate.model.OptionKind;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.edit.Tickets;
import org.quorate.rules.ResourceOptions.Control;
import org.quorate.state.work.Reason;

/** Handles {@code loss-policy=fence}: when a ticket is lost, the nodes that run its resources are fenced. */
final class LostTickets {

    private final Situation situation;
    private final SortedMap<NodeName, Reason> needs;

    private LostTickets(Situation situation, SortedMap<NodeName, Reason> needs) {
        this.situation = situation;
        this.needs = needs;
    }

    static void add(Situation situation, SortedMap<NodeName, Reason> needs) {
        if (situation.options().membership().maintenance()) {
            return;
        }
        var tickets = new LostTickets(situation, needs);
        situation.configuration().constraints().stream().filter(Ticket.class::isInstance)
                .map(Ticket.class::cast).filter(ticket -> ticket.lossPolicy().equalsIgnoreCase("fence"))
                .filter(tickets::isLost).forEach(tickets::add);
    }

    private boolean isLost(Ticket constraint) {
        var known = Tickets.of(situation.configuration()).get(constraint.ticket());
        return known == null || !OptionKind.isTrue(known.getOrDefault("granted", "false"));
    }

    private void add(Ticket constraint) {
        switch (constraint.subject()) {
            case Subject.One(var one) -> add(constraint, List.of(one.resource()), one.role());
            case Subject.Sets(var sets) -> sets.forEach(set -> add(constraint, set.members(),
                    set.option("role").flatMap(Role::parse).orElse(Role.STARTED)));
            case Subject.Pattern _ -> {
                // A ticket constraint cannot have a pattern.
            }
        }
    }

    private void add(Ticket constraint, List<ResourceId> resources, Role role) {
        resources.stream().flatMap(id -> situation.configuration().primitivesOf(id).stream())
                .flatMap(id -> situation.resource(id).stream())
                .filter(resource -> resource.options().control() == Control.MANAGED)
                .forEach(resource -> add(constraint, resource, role));
    }

    private void add(Ticket constraint, ResourceView resource, Role role) {
        resource.history().on().forEach((node, observed) -> {
            boolean isInRole = role == Role.PROMOTED
                    ? observed.role().filter(now -> now == Role.PROMOTED).isPresent()
                    : observed.isActive();
            if (isInRole
                    && situation.node(node).filter(view -> view.availability().isManaged()).isPresent()) {
                needs.putIfAbsent(node, Reason.of(Reason.Kind.TICKET, "ticket", constraint.ticket(), "node",
                        node.value(), "resource", resource.id().value()));
            }
        });
    }
}
