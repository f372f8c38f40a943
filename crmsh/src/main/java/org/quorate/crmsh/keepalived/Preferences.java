package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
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

/** Translates the election of one unit into scores, which add up like keepalived's priorities. */
final class Preferences {

    /** Above any sum of priorities and weights. */
    private static final int STAYS = 10_000;
    private static final Score DUE = new Score(2 * STAYS);
    /** Where priorities can be equal they count tenfold, which leaves room to settle the tie. */
    private static final int TENFOLD = 10;
    private static final int HOLDER_AMONG_EQUALS = 5;
    /** A check's start and its first monitor follow each other at once. */
    private static final int ATTEMPTS_AT_THE_START = 2;
    private static final int MOST_ATTEMPTS = 1000;

    private final ImportedObjects drafts;
    private final TrackingChecks checks;
    private final List<Contender> contenders;
    private final int scale;

    /** The effect of a failed check, independent of the node. */
    private record Effect(ResourceId check, Kind kind, int weight, Sense sense) {}

    Preferences(ImportedObjects drafts, TrackingChecks checks, List<Contender> contenders) {
        this.drafts = drafts;
        this.checks = checks;
        this.contenders = contenders;
        scale = contenders.stream().anyMatch(one -> contenders.stream().anyMatch(one::canTieWith))
                ? TENFOLD
                : 1;
    }

    /** @param first the unit's first primitive; a group's stickiness would count once for each member */
    void place(ResourceId resource, ResourceId first) {
        var rivals = contenders.stream().filter(one -> contenders.stream().anyMatch(one::canOutrank))
                .toList();
        elect(resource, first);
        if (rivals.stream().allMatch(rival -> rival.delay().equals(OptionalInt.of(0)))) {
            return;
        }
        drafts.setMeta(first, "resource-stickiness", Integer.toString(STAYS));
        if (rivals.stream().anyMatch(rival -> rival.delay().isPresent())) {
            follow(resource, drafts.id(resource + "-due"));
        }
    }

    private void elect(ResourceId resource, ResourceId first) {
        drafts.setMeta(resource, "exclusivity", "at-least-one");
        drafts.setMeta(resource, "resource-stickiness", "0");
        var favourite = contenders.stream().filter(Contender::isFirst).findFirst()
                .orElse(contenders.getFirst());
        if (scale == TENFOLD) {
            drafts.setMeta(first, "resource-stickiness", Integer.toString(HOLDER_AMONG_EQUALS));
        }
        for (var contender : contenders) {
            int score = contender.base(contenders) * scale
                    + (scale == TENFOLD && contender.equals(favourite) ? 1 : 0);
            drafts.add(new Constraint.Location(drafts.id(resource + "-on-" + contender.node()), resource,
                    new Preference.OfNode(contender.node(), new Score(score))));
        }
        drafts.confine(resource, contenders.stream().map(Contender::node).toList());
        addTrackingRules(resource);
        for (var contender : contenders) {
            var rules = PriorityLimits.of(contender, contenders,
                    one -> checks.of(one.times(scale), contender.node()), scale);
            if (!rules.isEmpty()) {
                drafts.add(new Constraint.Location(drafts.id(resource + "-limit-" + contender.node()),
                        resource, new Preference.ByRules(rules)));
            }
        }
    }

    /**
     * Delays preemption. A check with the unit's scores goes to the best node at once, and passes there
     * after that node's delay. The unit stays where it is until then. So the delay begins anew whenever
     * another node becomes the best, for whatever reason.
     */
    private void follow(ResourceId resource, ResourceId due) {
        var delays = new LinkedHashMap<NodeName, Integer>();
        contenders.forEach(contender -> delays.put(contender.node(), contender.delay().orElse(0)));
        drafts.primitive(due, CheckSettings.AGENT, PerNode.of(delays, (_, seconds) -> Map.of("kind",
                "interface",
                "target", "lo", "init_fail", "true", "rise",
                Integer.toString(
                        seconds == 0 ? 1 : Math.min(seconds + ATTEMPTS_AT_THE_START, MOST_ATTEMPTS)))),
                "1s");
        elect(due, due);
        var never = contenders.stream().filter(one -> one.delay().isEmpty()).map(Contender::node).toList();
        var parts = new ArrayList<>(List.of(is(due.value(), "1")));
        never.forEach(node -> parts.add(PerNode.isNoneOf(List.of(node))));
        drafts.add(new Constraint.Location(drafts.id(resource + "-when-due"), resource,
                new Preference.ByRules(List.of(new Rule("", DUE, "", PerNode.all(parts))))));
    }

    private void addTrackingRules(ResourceId resource) {
        var effects = new LinkedHashMap<Effect, Set<NodeName>>();
        for (var contender : contenders) {
            contender.tracked().stream().map(one -> one.times(scale)).forEach(one -> effects.computeIfAbsent(
                    new Effect(checks.of(one, contender.node()), one.kind(), one.weight(), one.sense()),
                    _ -> new HashSet<>()).add(contender.node()));
        }
        effects.forEach((effect, nodes) -> drafts.add(new Constraint.Location(
                drafts.id(resource + "-with-" + effect.check()), resource,
                new Preference.ByRules(rules(effect, nodes)))));
    }

    /** A node that does not track the object always gets the bonus that replaces a penalty. */
    private List<Rule> rules(Effect effect, Set<NodeName> nodes) {
        var rule = rule(effect);
        if (nodes.size() == contenders.size()) {
            return List.of(rule);
        }
        boolean isPenalty = effect.kind() != Kind.FILE && effect.weight() != 0
                && effect.weight() < 0 != (effect.sense() == Sense.REVERSE);
        return contenders.stream().map(Contender::node).filter(node -> isPenalty || nodes.contains(node))
                .map(node -> new Rule("", rule.score(), rule.scoreAttribute(),
                        nodes.contains(node)
                                ? PerNode.all(List.of(PerNode.is(node), rule.expression()))
                                : PerNode.is(node)))
                .toList();
    }

    /**
     * Turns a penalty for failure into a bonus for success. A negative total would ban the node, while
     * keepalived always leaves it a priority.
     */
    private static Rule rule(Effect effect) {
        var attribute = effect.check().value();
        boolean isReverse = effect.sense() == Sense.REVERSE;
        if (effect.weight() == 0) {
            return new Rule("", Score.MINUS_INFINITY, "", isReverse ? is(attribute, "1") : isNot(attribute));
        }
        return effect.kind() == Kind.FILE
                ? new Rule("", Score.ZERO, attribute, new Expression.Defined(attribute))
                : new Rule("", new Score(Math.abs(effect.weight())), "",
                        is(attribute, isReverse ? "0" : "1"));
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
