package org.quorate.rules;

import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;

/**
 * The addresses whose new owner wakes the old one's clients, with a packet that is called a tickle. By
 * default those are the addresses that go with data, because clients of data keep their connections.
 */
public final class TickledAddresses {

    private static final AgentName AGENT = AgentName.ocf("quorate", "IPaddr");

    private final Configuration configuration;
    private final EffectiveAttributes attributes;

    private TickledAddresses(Configuration configuration, Instant now) {
        this.configuration = configuration;
        attributes = new EffectiveAttributes(configuration, now);
    }

    /** The parameter {@code ip} of each such resource on that node. */
    public static SortedMap<ResourceId, String> of(Configuration configuration, NodeFacts node, Instant now) {
        var rule = new TickledAddresses(configuration, now);
        var addresses = new TreeMap<ResourceId, String>();
        for (var primitive : configuration.primitives()) {
            if (primitive.agent().equals(AGENT)) {
                var parameters = rule.attributes.parameters(primitive, node);
                var asked = parameters.getOrDefault("tickle", "");
                if (asked.isEmpty() ? rule.goesWithData(primitive.id()) : BooleanWords.isTrue(asked)) {
                    addresses.put(primitive.id(), parameters.getOrDefault("ip", ""));
                }
            }
        }
        return addresses;
    }

    private boolean goesWithData(ResourceId address) {
        var colocated = configuration.constraintsOn(address).stream().filter(TickledAddresses::keepsTogether)
                .flatMap(constraint -> constraint.resources().stream());
        return Stream.concat(Stream.of(address), colocated).map(configuration::topOf)
                .flatMap(top -> configuration.primitivesNamedBy(top).stream())
                .flatMap(id -> configuration.primitive(id).stream()).anyMatch(this::hasData);
    }

    private static boolean keepsTogether(Constraint constraint) {
        return (constraint instanceof Constraint.Colocation two && two.score().value() > 0)
                || (constraint instanceof Constraint.ColocationOfSets sets && sets.score().value() > 0);
    }

    private boolean hasData(Resource.Primitive primitive) {
        return configuration.cloneOf(primitive.id()).filter(Resource.Clone::isPromotable).isPresent()
                || !KillableAgents.isKillable(primitive, attributes.options(primitive));
    }
}
