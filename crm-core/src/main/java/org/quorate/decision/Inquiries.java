package org.quorate.decision;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.membership.NodeName;
import org.quorate.model.CloneFacts;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;
import org.quorate.model.options.OptionCatalog;
import org.quorate.rules.ClusterZone;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.NodeFacts;
import org.quorate.rules.Rules;
import org.quorate.state.ClusterState;

/** Builds the validate-all calls that each node runs before a configuration is committed. */
public final class Inquiries {

    /** The timeout of one {@code validate-all}. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ClusterState state;
    private final Configuration configuration;
    private final Instant now;
    private final List<NodeFacts> nodes;

    /** @param configuration must be valid, but need not be committed */
    public Inquiries(ClusterState state, Configuration configuration, Instant now) {
        this.state = state;
        this.configuration = configuration;
        this.now = now;
        nodes = state.resourceNodes().stream().map(node -> NodeFacts.of(node,
                configuration.node(node).map(entry -> entry.attributes().values()).orElse(new TreeMap<>()),
                Map.of()))
                .toList();
    }

    /** For each node that could run some of these primitives, the calls that validate them there. */
    public SortedMap<NodeName, List<AgentCall>> of(List<Resource.Primitive> primitives) {
        var calls = new TreeMap<NodeName, List<AgentCall>>();
        for (var primitive : primitives) {
            allowed(primitive.id()).forEach(node -> call(primitive, node)
                    .ifPresent(call -> calls.computeIfAbsent(node.node(), _ -> new ArrayList<>()).add(call)));
        }
        return calls;
    }

    /** Whether the configuration lets the resource run on no other node than this. */
    public boolean confines(ResourceId id, NodeName node) {
        return allowed(id).allMatch(each -> each.node().equals(node));
    }

    private Stream<NodeFacts> allowed(ResourceId id) {
        var companions = companions(id);
        var locations = configuration.constraints().stream().filter(Constraint.Location.class::isInstance)
                .map(Constraint.Location.class::cast)
                .filter(location -> location.extras().attribute("role").isEmpty()
                        && companions.contains(configuration.topOf(location.resource())))
                .toList();
        return nodes.stream().filter(node -> isAllowed(locations, node));
    }

    /** Whether the resource starts after another one, which may provide what it needs on the node. */
    public boolean startsAfterOthers(ResourceId id) {
        var top = configuration.topOf(id);
        return configuration.groupOf(id).filter(group -> !group.members().getFirst().equals(id)).isPresent()
                || configuration.constraints().stream()
                        .filter(one -> one instanceof Constraint.Order
                                || one instanceof Constraint.OrderOfSets)
                        .flatMap(order -> order.resources().stream().skip(1)).map(configuration::topOf)
                        .anyMatch(top::equals);
    }

    /** The resource, and all resources that it must run with. */
    private List<ResourceId> companions(ResourceId id) {
        var found = new ArrayList<>(List.of(configuration.topOf(id)));
        for (int i = 0; i < found.size(); i++) {
            for (var constraint : configuration.constraints()) {
                if (constraint instanceof Constraint.Colocation(_, var score, var dependent, var primary, _)
                        && score.equals(Score.INFINITY)
                        && configuration.topOf(dependent.resource()).equals(found.get(i))
                        && !found.contains(configuration.topOf(primary.resource()))) {
                    found.add(configuration.topOf(primary.resource()));
                }
            }
        }
        return found;
    }

    /** A ban that applies to every node is ignored: it reads a check that does not run yet. */
    private boolean isAllowed(List<Constraint.Location> locations, NodeFacts node) {
        return (OptionCatalog.isOn(configuration, "symmetric-cluster")
                || locations.stream().anyMatch(location -> names(location.preference(), node)))
                && locations.stream().noneMatch(location -> bans(location, node)
                        && !nodes.stream().allMatch(each -> bans(location, each)));
    }

    private boolean names(Constraint.Preference preference, NodeFacts node) {
        return switch (preference) {
            case Constraint.Preference.OfNode(var named, _) -> named.equals(node.node());
            case Constraint.Preference.ByRules(var rules) ->
                rules.stream().anyMatch(rule -> Rules.holds(rule, node, ClusterZone.at(configuration, now)));
        };
    }

    private boolean bans(Constraint.Location location, NodeFacts node) {
        return Rules.score(location.preference(), node, ClusterZone.at(configuration, now)).isMinusInfinite();
    }

    private Optional<AgentCall> call(Resource.Primitive primitive, NodeFacts node) {
        var attributes = new EffectiveAttributes(configuration, now);
        var meta = new TreeMap<>(attributes.meta(primitive));
        CloneFacts.of(configuration, primitive.id(), primitive.id().value(), state.resourceNodes().size())
                .ifPresent(facts -> meta.putAll(facts.meta()));
        meta.put("on_node", node.node().value());
        try {
            return Optional
                    .of(new AgentCall(primitive.id().value(), primitive.agent(), AgentAction.VALIDATE_ALL,
                            attributes.parameters(primitive, node), meta, TIMEOUT));
        } catch (IllegalArgumentException e) {
            // The name cannot be passed to an agent. The parameter check reports that.
            return Optional.empty();
        }
    }
}
