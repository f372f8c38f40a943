package org.quorate.crmsh.lint;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint.Location;
import org.quorate.model.Constraint.Preference;
import org.quorate.model.Expression;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.Rule;
import org.quorate.model.Score;
import org.quorate.model.options.OptionCatalog;

/** Finds location scores that favour no node, and weights that are too small to move a resource. */
final class PlacementRules {

    private static final String STICKINESS = "resource-stickiness";

    private final Configuration configuration;
    private final List<Problem> findings = new ArrayList<>();

    private PlacementRules(Configuration configuration) {
        this.configuration = configuration;
    }

    static List<Problem> findings(Configuration configuration) {
        var rules = new PlacementRules(configuration);
        // In an opt-in cluster, equal scores just allow the nodes.
        boolean isOptIn = !OptionCatalog.isOn(configuration, "symmetric-cluster");
        var byResource = new LinkedHashMap<ResourceId, List<Location>>();
        for (var constraint : configuration.constraints()) {
            if (constraint instanceof Location location && location.extras().isEmpty()
                    && configuration.resource(location.resource()).filter(Resource.Clone.class::isInstance)
                            .isEmpty()) {
                byResource.computeIfAbsent(location.resource(), _ -> new ArrayList<>()).add(location);
            }
        }
        byResource.forEach((resource, locations) -> {
            if (!isOptIn) {
                rules.equal(resource, locations);
            }
            rules.weights(resource, locations);
        });
        return rules.findings;
    }

    private static Map<NodeName, Score> preferences(List<Location> locations) {
        var scores = new TreeMap<NodeName, Score>();
        for (var location : locations) {
            if (location.preference() instanceof Preference.OfNode(var node, var score)) {
                scores.merge(node, score, Score::plus);
            }
        }
        return scores;
    }

    private void equal(ResourceId resource, List<Location> locations) {
        var scores = preferences(locations);
        var best = scores.values().stream().max(Comparator.naturalOrder()).orElse(Score.ZERO);
        var nodes = scores.entrySet().stream().filter(entry -> entry.getValue().equals(best))
                .map(entry -> entry.getKey().value()).toList();
        if (nodes.size() > 1 && best.value() > 0) {
            var last = locations.stream().filter(location -> location
                    .preference() instanceof Preference.OfNode(var node, _)
                    && node.value().equals(nodes.getLast())).toList().getLast();
            findings.add(new Problem("location " + last.id(), "'" + resource + "' has the score " + best
                    + " on " + String.join(" and ", nodes)
                    + ", so it prefers none of them; give the node that"
                    + " it should be on a higher one, or leave these out"));
        }
    }

    /**
     * As with keepalived's weights, a failed check must outweigh the scores that keep the resource in place.
     */
    private void weights(ResourceId resource, List<Location> locations) {
        var scores = new ArrayList<>(preferences(locations).values());
        scores.add(Score.ZERO);
        scores.sort(Comparator.reverseOrder());
        if (scores.getFirst().isInfinite()) {
            return;
        }
        int lead = scores.size() > 1 ? scores.get(0).value() - Math.max(0, scores.get(1).value()) : 0;
        int held = lead + stickiness(resource);
        var weighing = new LinkedHashMap<Location, Integer>();
        for (var location : locations) {
            if (location.preference() instanceof Preference.ByRules(var rules)) {
                if (rules.stream().anyMatch(rule -> !rule.scoreAttribute().isEmpty())) {
                    return;
                }
                int weight = rules.stream().filter(PlacementRules::testsAttribute)
                        .mapToInt(rule -> Math.abs(rule.score().value())).sum();
                if (weight > 0) {
                    weighing.put(location, weight);
                }
            }
        }
        int all = weighing.values().stream().mapToInt(Integer::intValue).sum();
        if (all > 0 && all <= held) {
            weighing.forEach((location, weight) -> findings.add(new Problem("location " + location.id(),
                    "a weight of " + weight + " never moves '" + resource + "': " + held + " hold it (" + lead
                            + " by preference, " + (held - lead) + " by " + STICKINESS + "); it counts "
                            + "only when that has to start anew, unless it is higher or -inf")));
        }
    }

    /** Whether the rule tests something that can change at run time, unlike the node name. */
    private static boolean testsAttribute(Rule rule) {
        return tests(rule.expression());
    }

    private static boolean tests(Expression expression) {
        return switch (expression) {
            case Expression.Defined(var attribute) -> !attribute.startsWith("#");
            case Expression.NotDefined(var attribute) -> !attribute.startsWith("#");
            case Expression.Compare compare -> !compare.attribute().startsWith("#");
            case Expression.Combined(_, var parts) -> parts.stream().anyMatch(PlacementRules::tests);
            default -> false;
        };
    }

    /** The resource's stickiness. For a group it is the sum over all members. */
    private int stickiness(ResourceId resource) {
        var found = configuration.resource(resource);
        int members = found.map(one -> Math.max(1, one.members().size())).orElse(1);
        return found.flatMap(one -> value(one.meta())).or(() -> value(configuration.rscDefaults()))
                .map(score -> Math.clamp((long) Math.max(0, score.value()) * members, 0,
                        Score.INFINITY.value()))
                .orElse(0);
    }

    private static Optional<Score> value(List<NvSet> sets) {
        return sets.stream().filter(set -> set.rules().isEmpty() && set.values().containsKey(STICKINESS))
                .findFirst().flatMap(set -> Score.parse(set.values().getOrDefault(STICKINESS, "")));
    }
}
