package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.quorate.agent.check.CheckSettings;
import org.quorate.crmsh.keepalived.Tracked.Kind;
import org.quorate.crmsh.keepalived.Tracked.Sense;
import org.quorate.membership.NodeName;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.Preference;
import org.quorate.model.Expression;
import org.quorate.model.Expression.Compare;
import org.quorate.model.Expression.Comparison;
import org.quorate.model.Expression.Junction;
import org.quorate.model.Expression.ValueType;
import org.quorate.model.ResourceId;
import org.quorate.model.Rule;
import org.quorate.model.Score;

/** Translates priorities and tracking into locations, whose scores add up like keepalived's. */
final class Preferences {

    /** A score above any sum of priorities and weights. */
    private static final Score STEADY = new Score(10_000);

    private final ImportedObjects drafts;
    private final TrackingChecks checks;

    Preferences(ImportedObjects drafts, TrackingChecks checks) {
        this.drafts = drafts;
        this.checks = checks;
    }

    void prefer(ResourceId resource, NodeName node, Score score) {
        drafts.add(new Constraint.Location(
                drafts.id(resource + (score.equals(Score.MINUS_INFINITY) ? "-not-on-" : "-on-") + node),
                resource,
                new Preference.OfNode(node, score)));
    }

    /**
     * Delays preemption with a check of the loopback interface. A returning node scores lowest until that
     * check has passed for the given time. If it has passed on no node yet, it favours none.
     */
    void delay(ResourceId resource, int seconds) {
        var steady = drafts.id(resource + "-steady");
        drafts.primitive(steady, CheckSettings.AGENT,
                Map.of("kind", "interface", "target", "lo", "init_fail", "true",
                        "rise", Integer.toString(seconds)),
                "1s");
        drafts.cloned(steady);
        drafts.add(new Constraint.Location(drafts.id(resource + "-goes-back-later"), resource,
                new Preference.ByRules(List.of(new Rule("", STEADY, "", is(steady.value(), "1"))))));
    }

    /** The effect of a failed check, independent of the node. */
    private record Effect(ResourceId check, Kind kind, int weight, Sense sense) {}

    /** @param tracked the objects that the resource tracks on each node */
    void addTrackingRules(ResourceId resource, SequencedMap<NodeName, List<Tracked>> tracked) {
        var effects = new LinkedHashMap<Effect, SequencedSet<NodeName>>();
        tracked.forEach((node, list) -> list.forEach(one -> effects
                .computeIfAbsent(new Effect(checks.of(one), one.kind(), one.weight(), one.sense()),
                        _ -> new LinkedHashSet<>())
                .add(node)));
        effects.forEach((effect, nodes) -> {
            var reach = nodes.size() == tracked.size() ? Reach.ALL_NODES : Reach.SOME;
            var rule = rule(effect, reach);
            var rules = reach == Reach.ALL_NODES
                    ? List.of(rule)
                    : nodes.stream().map(node -> on(node, rule)).toList();
            drafts.add(new Constraint.Location(drafts.id(resource + "-with-" + effect.check()), resource,
                    new Preference.ByRules(rules)));
        });
    }

    private static Rule on(NodeName node, Rule rule) {
        var parts = new ArrayList<Expression>(
                List.of(new Compare("#uname", Comparison.EQ, ValueType.DEFAULT, node.value())));
        parts.add(rule.expression());
        return new Rule("", rule.score(), rule.scoreAttribute(),
                new Expression.Combined(Junction.AND, parts));
    }

    /** Whether all nodes of a resource track the same object. */
    private enum Reach {
        ALL_NODES, SOME
    }

    /**
     * Turns a penalty for failure into a bonus for success where the two are equivalent. A negative total
     * would ban the node, while keepalived always leaves it a priority.
     */
    private static Rule rule(Effect effect, Reach reach) {
        var attribute = effect.check().value();
        boolean isReverse = effect.sense() == Sense.REVERSE;
        if (effect.weight() == 0) {
            return new Rule("", Score.MINUS_INFINITY, "", isReverse ? is(attribute, "1") : isNot(attribute));
        }
        if (effect.kind() == Kind.FILE) {
            return new Rule("", Score.ZERO, attribute, new Expression.Defined(attribute));
        }
        int gain = Math.abs(effect.weight());
        boolean isGain = effect.weight() > 0 != isReverse;
        return reach == Reach.ALL_NODES || isGain
                ? new Rule("", new Score(gain), "", is(attribute, isReverse ? "0" : "1"))
                : new Rule("", new Score(-gain), "", is(attribute, isReverse ? "1" : "0"));
    }

    /** True unless the check is known to pass. */
    private static Expression isNot(String attribute) {
        return new Expression.Combined(Junction.OR, List.of(new Expression.NotDefined(attribute),
                new Compare(attribute, Comparison.LT, ValueType.DEFAULT, "1")));
    }

    private static Expression is(String attribute, String value) {
        return new Compare(attribute, Comparison.EQ, ValueType.DEFAULT, value);
    }
}
