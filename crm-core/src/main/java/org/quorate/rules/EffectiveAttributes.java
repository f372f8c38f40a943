package org.quorate.rules;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.OperationTimes;
import org.quorate.model.Resource;
import org.quorate.model.Resource.Group;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Durations;

/**
 * Resolves the attributes of a resource from defaults, parents and sets with rules. The precedence is
 * {@code rsc_defaults < clone < group < resource} and {@code op_defaults < operation}.
 */
public final class EffectiveAttributes {

    /** What the rules in meta-attributes and defaults can test. They are not evaluated per node. */
    private record Subject(Optional<Facts.Agent> agent,
            Optional<Facts.Operation> operation) implements Facts {

        static Subject of(Resource resource, Optional<Facts.Operation> operation) {
            return new Subject(resource instanceof Primitive primitive
                    ? Optional.of(new Facts.Agent(primitive.agent().standard(), primitive.agent().provider(),
                            primitive.agent().type()))
                    : Optional.empty(), operation);
        }

        @Override
        public Optional<String> attribute(String name) {
            return Optional.empty();
        }
    }

    private final Configuration configuration;
    private final ZonedDateTime now;

    public EffectiveAttributes(Configuration configuration, Instant now) {
        this.configuration = configuration;
        this.now = ClusterZone.at(configuration, now);
    }

    public Optional<Group> groupOf(ResourceId member) {
        return configuration.groupOf(member);
    }

    public SortedMap<String, String> meta(Resource resource) {
        var result = new TreeMap<String, String>();
        var facts = Subject.of(resource, Optional.empty());
        AttributeSets.fill(result, resource.meta(), facts, now);
        containers(resource.id()).forEach(outer -> AttributeSets.fill(result, outer.meta(), facts, now));
        AttributeSets.fill(result, configuration.rscDefaults(), facts, now);
        return Collections.unmodifiableSortedMap(result);
    }

    /** The group and clone of a resource, the innermost first. */
    private List<Resource> containers(ResourceId member) {
        var containers = new ArrayList<Resource>();
        for (var outer = configuration.containerOf(member); outer.isPresent(); outer = configuration
                .containerOf(outer.get().id())) {
            containers.add(outer.get());
        }
        return containers;
    }

    private static List<NvSet> params(Resource container) {
        return switch (container) {
            case Group group -> group.params();
            case Resource.Clone clone -> clone.params();
            case Primitive _,Resource.Derived _,Resource.Template _,Resource.Bundle _,Resource.Tag _ ->
                List.of();
        };
    }

    public ResourceOptions options(Primitive primitive) {
        return ResourceOptions.of(meta(primitive), MetaAttributes.exclusivity(configuration, primitive.id()));
    }

    /** The parameters with which the agent runs on that node. */
    public SortedMap<String, String> parameters(Primitive primitive, NodeFacts node) {
        var result = new TreeMap<String, String>();
        AttributeSets.fill(result, primitive.params(), node, now);
        containers(primitive.id()).forEach(outer -> AttributeSets.fill(result, params(outer), node, now));
        return Collections.unmodifiableSortedMap(result);
    }

    /** The attributes of an operation ({@code timeout}, {@code on-fail}, ...). */
    public SortedMap<String, String> attributes(Primitive primitive, Operation operation) {
        return withDefaults(primitive, operation.key(), operation.attributes());
    }

    private SortedMap<String, String> withDefaults(Primitive primitive, String key, Map<String, String> own) {
        var result = new TreeMap<>(own);
        if (!configuration.opDefaults().isEmpty()) {
            var cut = key.lastIndexOf('_');
            var operation = new Facts.Operation(key.substring(0, cut),
                    Duration.ofMillis(Long.parseLong(key.substring(cut + 1))));
            AttributeSets.fill(result, configuration.opDefaults(),
                    Subject.of(primitive, Optional.of(operation)), now);
        }
        return Collections.unmodifiableSortedMap(result);
    }

    /** The operation of that name and interval: a configured one, or one of the {@link DefaultMonitors}. */
    public Optional<Operation> operation(Primitive primitive, String key) {
        return primitive.operations().stream().filter(o -> o.key().equals(key)).findFirst()
                .or(() -> key.endsWith("_0")
                        ? Optional.empty()
                        : DefaultMonitors.of(configuration, primitive).stream()
                                .filter(o -> o.key().equals(key)).findFirst());
    }

    private SortedMap<String, String> attributesOf(Primitive primitive, String key) {
        return withDefaults(primitive, key,
                operation(primitive, key).<Map<String, String>>map(Operation::attributes).orElse(Map.of()));
    }

    /** The timing options of an operation. Defaults apply if it is not configured. */
    public OperationTimes times(Primitive primitive, String key) {
        return OperationTimes.configured(attributesOf(primitive, key));
    }

    /**
     * The time from the start of an operation to its forced kill. The default is 20 s. A probe without a
     * timeout of its own has that of the most frequent monitor, as in Pacemaker.
     */
    public Duration timeout(Primitive primitive, String key) {
        var timed = key.equals("monitor_0") ? probeLike(primitive).orElse(key) : key;
        return Optional.ofNullable(attributesOf(primitive, timed).get("timeout")).flatMap(Durations::parse)
                .filter(d -> d.isPositive()).orElse(Operation.DEFAULT_TIMEOUT);
    }

    /** The meta attribute {@code grace}; zero if it is not set. */
    public Duration grace(Primitive primitive) {
        return Optional.ofNullable(meta(primitive).get("grace")).flatMap(Durations::parse)
                .orElse(Duration.ZERO);
    }

    private static Optional<String> probeLike(Primitive primitive) {
        return primitive.operations().stream()
                .filter(operation -> operation.name().equals("monitor") && operation.isEnabled())
                .filter(operation -> !operation.interval().isZero()
                        || operation.attributes().containsKey("timeout"))
                .min(Comparator.comparing(Operation::interval)).map(Operation::key);
    }
}
