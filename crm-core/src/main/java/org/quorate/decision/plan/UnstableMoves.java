package org.quorate.decision.plan;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.cib.PlanCib;
import org.quorate.decision.cib.Restraints;
import org.quorate.decision.situation.Availability;
import org.quorate.decision.situation.History;
import org.quorate.decision.situation.Observed;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.policy.Policy;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.state.Activity;
import org.quorate.state.Request;
import org.quorate.state.work.Work.Run;

/**
 * Finds moves that would not last. With contradictory constraints the empty node can score higher every time,
 * and a resource would move for ever. So before a healthy resource moves unasked, the placement is computed
 * again as if all moves were done.
 */
final class UnstableMoves {

    private UnstableMoves() {}

    /** The resources that would move again, each with its current node. */
    static Map<ResourceId, NodeName> unstable(Situation situation, Cluster planned, List<Draft> drafts,
            Restraints restraints) {
        var moves = new LinkedHashMap<ResourceId, NodeName>();
        for (var draft : drafts) {
            if (!draft.isCarried() && draft.work() instanceof Run run && run.isStart()
                    && !restraints.stays().containsKey(run.resource())) {
                situation.resource(run.resource()).flatMap(resource -> home(situation, resource))
                        .filter(home -> !home.equals(run.node()))
                        .ifPresent(home -> moves.put(run.resource(), home));
            }
        }
        if (moves.isEmpty()) {
            return Map.of();
        }
        var wanted = places(planned);
        var then = places(Policy.place(PlanCib.of(moved(situation, wanted), restraints), situation.now()));
        moves.keySet().removeIf(id -> place(wanted, id).equals(place(then, id)));
        return Collections.unmodifiableMap(moves);
    }

    /**
     * The node on which the resource is healthy and could stay; empty if an operator has requested a move.
     */
    private static Optional<NodeName> home(Situation situation, ResourceView resource) {
        var active = resource.history().activeNodes();
        var isAsked = resource.requests().stream().anyMatch(request -> !(request instanceof Request.Restart));
        return active.size() != 1 || isAsked || ClaimCheck.isFailing(resource)
                || situation.configuration().cloneOf(resource.id()).isPresent()
                        ? Optional.empty()
                        : active.stream().findFirst().filter(node -> situation.node(node)
                                .filter(view -> view.availability() == Availability.AVAILABLE).isPresent());
    }

    private static Map<String, Node> places(Cluster cluster) {
        var places = new HashMap<String, Node>();
        for (Primitive primitive : cluster.primitives()) {
            primitive.placement().assignedTo().ifPresent(node -> places.put(primitive.id(), node));
        }
        return places;
    }

    private static Optional<String> place(Map<String, Node> places, ResourceId id) {
        return Optional.ofNullable(places.get(id.value())).map(Node::name);
    }

    /** The situation with every resource except clones on its assigned node. */
    private static Situation moved(Situation situation, Map<String, Node> places) {
        var changed = new LinkedHashMap<ResourceId, ResourceView>();
        for (var resource : situation.resources().values()) {
            changed.put(resource.id(), situation.configuration().cloneOf(resource.id()).isPresent()
                    ? resource
                    : on(resource, place(places, resource.id())));
        }
        return situation.with(changed);
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private static ResourceView on(ResourceView resource, Optional<String> node) {
        var history = resource.history();
        var on = new TreeMap<NodeName, Observed>();
        history.on().forEach((name, observed) -> on.put(name, new Observed(observed.known(),
                node.filter(name.value()::equals).isPresent()
                        ? new Activity.Active(Role.STARTED)
                        : new Activity.Inactive(),
                observed.inFlight(), observed.failures(), observed.monitors())));
        var then = new History(history.resource(), history.status(), on);
        return new ResourceView(resource.primitive(), resource.options(), then, resource.requests(),
                resource.onFail());
    }
}
