package org.quorate.decision.plan;

import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Preference;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Rule;
import org.quorate.rules.Rules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.HashSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the node attributes that location rules read. */
final class PlacingAttributes {

    private PlacingAttributes() {}

    /** Each attribute, with the primitives whose rules read it. */
    static SortedMap<String, Set<ResourceId>> readers(Configuration configuration) {
        var byId = new HashMap<String, Rule>();
        configuration.constraints().stream().flatMap(constraint -> rules(constraint).stream())
                .forEach(rule -> byId.putIfAbsent(rule.id(), rule));
        var readers = new TreeMap<String, Set<ResourceId>>();
        for (var constraint : configuration.constraints()) {
            rules(constraint).stream().flatMap(rule -> read(rule, byId))
                    .forEach(name -> subjects(configuration, constraint).forEach(id -> readers
                            .computeIfAbsent(name, _ -> new HashSet<>())
                            .addAll(configuration.primitivesNamedBy(id))));
        }
        return readers;
    }

    private static List<Rule> rules(Constraint constraint) {
        return switch (constraint) {
            case Constraint.Location(_, _, Preference.ByRules(var rules), _) -> rules;
            case Constraint.LocationOfMany(_, _, Preference.ByRules(var rules), _) -> rules;
            default -> List.of();
        };
    }

    private static List<ResourceId> subjects(Configuration configuration, Constraint location) {
        if (!(location instanceof Constraint.LocationOfMany many
                && many.subject() instanceof Constraint.Subject.Pattern(var regex))) {
            return location.resources();
        }
        boolean isInverted = regex.startsWith("!");
        var pattern = Pattern.compile(isInverted ? regex.substring(1) : regex);
        return configuration.resources().stream().map(Resource::id)
                .filter(id -> pattern.matcher(id.value()).find() != isInverted).toList();
    }

    /** Built-in attributes such as {@code #uname} are left out, because no resource sets them. */
    private static Stream<String> read(Rule written, Map<String, Rule> byId) {
        var rule = written.reference().map(byId::get).orElse(written);
        return Stream.concat(Stream.of(rule.scoreAttribute()), Rules.attributes(rule.expression()))
                .filter(name -> !name.isEmpty() && (!name.startsWith("#") || isHealth(name)));
    }

    /** Whether {@code node-health-strategy} applies the attribute to all resources. */
    static boolean isHealth(String name) {
        return name.startsWith("#health");
    }
}
