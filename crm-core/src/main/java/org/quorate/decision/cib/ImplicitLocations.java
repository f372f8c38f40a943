package org.quorate.decision.cib;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cib.Element;
import org.quorate.decision.situation.Observed;
import org.quorate.decision.situation.RefusedProbes;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.decision.situation.UnansweredProbes;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Request;

/**
 * Writes node preferences from outside the configuration as locations. Examples are a requested move, and an
 * adopted start that has not begun. No configured constraint can have their ids.
 */
public final class ImplicitLocations {

    /** The id prefix of the location of a move. */
    public static final String MOVE = "#move-";
    /** The id prefix of the location that keeps a resource where it is about to start. */
    public static final String GRANT = "#grant-";

    /** The id prefix of the location that keeps a resource where it is. */
    public static final String STAY = "#stay-";

    /** The id prefix of the locations of a shutdown lock. */
    public static final String LOCK = "#lock-";

    /** The id prefix of the locations that keep a resource off the nodes that refused its probe. */
    public static final String REFUSED = "#refused-";

    private ImplicitLocations() {}

    static List<Element> locations(Situation situation, Map<ResourceId, NodeName> stays) {
        var moves = new LinkedHashMap<ResourceId, NodeName>();
        var locations = new ArrayList<Element>();
        for (var resource : situation.resources().values()) {
            resource.requests().stream().flatMap(request -> goal(request).stream()).findFirst()
                    .ifPresent(to -> moves.putIfAbsent(top(situation, resource), to));
            locations.addAll(locks(situation, resource));
            locations.addAll(copies(situation, resource));
            locations.addAll(unanswered(situation, resource));
            lastGranted(situation, resource).ifPresent(node -> locations.add(location(GRANT,
                    resource.id(), node, resource.options().stickiness())));
        }
        moves.forEach((resource, to) -> {
            var location = location(MOVE, resource, to, Score.INFINITY);
            locations
                    .add(situation.configuration().resource(resource).filter(Resource.Clone.class::isInstance)
                            .isPresent() ? location.with("role", "Promoted") : location);
        });
        RefusedProbes.bans(situation).forEach(
                (id, nodes) -> nodes
                        .forEach(node -> locations.add(PlanCib.ban(situation, REFUSED, id, node))));
        stays.forEach((resource, node) -> locations.add(location(STAY, resource, node, Score.INFINITY)));
        return locations;
    }

    /**
     * Gives stickiness to each copy of a resource that is active on several nodes and may keep one of them.
     * Policy gives it none, and would stop all copies for the smallest gain. An opt-in cluster is left out,
     * because a location would admit the node there. So is a copy that was found second: the first is that of
     * the former owner.
     */
    private static List<Element> copies(Situation situation, ResourceView resource) {
        var stickiness = resource.options().stickiness();
        if (!resource.hasSurplusCopies() || stickiness.value() < 1
                || !situation.options().membership().symmetric()
                || situation.configuration().cloneOf(resource.id()).isPresent()) {
            return List.of();
        }
        return resource.history().activeNodes().stream()
                .filter(node -> resource.history().on(node).filter(Observed::isFoundSecond).isEmpty())
                .map(node -> location(STAY + node + "#", resource.id(), node, stickiness)).toList();
    }

    /** Policy would keep the copy on the assigned node without starting it, so that must be a real one. */
    private static List<Element> unanswered(Situation situation, ResourceView resource) {
        return UnansweredProbes.besideAHealthyCopy(situation.configuration(), resource.history()).stream()
                .map(node -> PlanCib.ban(situation, PlanCib.HOLD + "probe#", resource.id(), node)).toList();
    }

    /** The node of the resource's shutdown lock. */
    public static Optional<NodeName> lockedTo(ResourceView resource) {
        return resource.requests().stream().filter(Request.Lock.class::isInstance)
                .map(request -> ((Request.Lock) request).to()).findFirst();
    }

    /** While the locked node is down, all others are banned. When it is back, it is preferred. */
    private static List<Element> locks(Situation situation, ResourceView resource) {
        return lockedTo(resource).flatMap(situation::node).map(home -> switch (home.availability()) {
            case LEAVING, LEFT ->
                situation.nodes().keySet().stream().filter(node -> !node.equals(home.name()))
                        .map(node -> location(LOCK + node + "-", resource.id(), node, Score.MINUS_INFINITY))
                        .toList();
            default -> List.of(location(LOCK, resource.id(), home.name(), Score.INFINITY));
        }).orElse(List.of());
    }

    /** The node that an operator's move request asks for. */
    private static Optional<NodeName> goal(Request request) {
        return switch (request) {
            case Request.Move(var to, _, _) -> Optional.of(to);
            case Request.Stay(var on, _) -> Optional.of(on);
            case Request.Lock _,Request.Restart _ -> Optional.empty();
        };
    }

    private static ResourceId top(Situation situation, ResourceView resource) {
        return situation.configuration().topOf(resource.id());
    }

    private static Element location(String prefix, ResourceId resource, NodeName node, Score score) {
        return Element.of("rsc_location", "id", prefix + resource, "rsc", resource.value(), "node",
                node.value(), "score", score.toString());
    }

    /**
     * The node of an adopted start that has not run. Between stop and start the resource has no other
     * stickiness.
     */
    public static Optional<NodeName> lastGranted(Situation situation, ResourceView resource) {
        if (!resource.history().activeNodes().isEmpty()) {
            return Optional.empty();
        }
        return resource.history().status().owners().stream().filter(owner -> isThere(situation, owner))
                .max(Comparator.comparing(PossibleOwner::grantedBy)).map(PossibleOwner::node);
    }

    private static boolean isThere(Situation situation, PossibleOwner owner) {
        return situation.node(owner.node())
                .filter(node -> node.isMember() && node.incarnation().equals(owner.incarnation()))
                .isPresent();
    }
}
