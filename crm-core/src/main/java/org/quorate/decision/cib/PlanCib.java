package org.quorate.decision.cib;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.cib.TicketCib;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;
import org.quorate.state.ownership.Claims;

/**
 * Writes a situation as a CIB for {@code policy}. The scheduler decides on fencing itself. So fencing is
 * disabled in the CIB, and a node that will be fenced is offline.
 */
public final class PlanCib {

    /** The id prefix of the locations that hold back a denied claim. */
    public static final String HOLD = "#hold-";

    private PlanCib() {}

    public static Cib of(Situation situation, Restraints restraints) {
        var configuration = ConfigurationCib
                .element(WholeConfiguration.of(situation, restraints.frozen()));
        var besides = new ArrayList<>(ImplicitLocations.locations(situation, restraints.stays()));
        restraints.banned().forEach(id -> besides.addAll(bans(situation, id, situation.nodes().keySet())));
        restraints.stale().forEach((id, nodes) -> bans(situation, id, nodes)
                .forEach(ban -> besides.add(ban.with("role", "Promoted"))));
        restraints.paused().forEach((id, nodes) -> nodes
                .forEach(node -> besides.add(ban(situation, HOLD + "pause#", id, node))));
        var sections = new ArrayList<Element>();
        for (var section : configuration.children()) {
            sections.add(switch (section.name()) {
                case "nodes" -> NodesCib.element(situation);
                case "constraints" -> section
                        .withChildren(Stream.concat(section.children().stream(), besides.stream()).toList());
                default -> section;
            });
        }
        var states = new ArrayList<Element>();
        situation.nodes().values().forEach(node -> states.add(NodeStateCib.element(situation, node)));
        states.add(TicketCib.element(situation.configuration()));
        return new Cib(Element.of("cib", "have-quorum", "true").withChildren(
                List.of(Element.of("configuration").withChildren(sections),
                        Element.of("status").withChildren(states))));
    }

    /** Bans the resource from the nodes. For a promotable clone it bans only the promotion. */
    private static List<Element> bans(Situation situation, ResourceId id, Collection<NodeName> nodes) {
        var bans = new ArrayList<Element>();
        for (var node : nodes) {
            var ban = ban(situation, HOLD, id, node);
            bans.add(Claims.isOfPromotion(situation.state(), id) ? ban.with("role", "Promoted") : ban);
        }
        return bans;
    }

    static Element ban(Situation situation, String prefix, ResourceId id, NodeName node) {
        return Element.of("rsc_location", "id", prefix + id + "-" + node, "rsc",
                claimed(situation, id).value(), "node", node.value(), "score",
                Score.MINUS_INFINITY.toString());
    }

    /** The resource that a {@link #HOLD} location names: the unique instance, the clone or the primitive. */
    static ResourceId claimed(Situation situation, ResourceId id) {
        return id.isInstance() ? id : situation.configuration().cloneOf(id).map(Resource::id).orElse(id);
    }
}
