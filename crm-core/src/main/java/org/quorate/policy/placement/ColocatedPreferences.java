package org.quorate.policy.placement;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Colocation;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.placement.ColocationLists.End;

/**
 * Adds the node preferences of colocated resources to a resource's scores. It follows dependents recursively.
 * Each step is scaled by the colocation's score divided by INFINITY.
 */
final class ColocatedPreferences {

    /** Options for adding scores. */
    enum Option {
        /** Discard the sum if it would leave the resource no node. */
        KEEP_ACTIVE,
        /** A node whose score would become negative is left out of the sum instead. */
        NO_NEGATIVE,
        /** Follow the resource's primaries instead of its dependents. */
        ASK_PRIMARIES
    }

    /** Stands for the value of an attribute that a node does not have; such nodes count as the same. */
    private static final String UNSET = "\0";

    private static final float INFINITY = Score.INFINITY.value();

    private final ColocationLists lists;
    private final Set<ScheduledResource> asked = new HashSet<>();

    ColocatedPreferences(ColocationLists lists) {
        this.lists = lists;
    }

    /** The score of a colocation divided by INFINITY. */
    static float factor(Colocation colocation) {
        return colocation.score().value() / INFINITY;
    }

    /** Whether the dependent's preferences count for the primary, or for an instance of it. */
    static boolean hasInfluence(Colocation colocation, ScheduledResource primary) {
        var dependent = colocation.dependent();
        var isReplicaConnection = dependent.is(Flag.REMOTE_CONNECTION)
                && dependent.parent().filter(Bundle.class::isInstance).isPresent();
        if (isReplicaConnection && !primary.status().isFailed() && ResourceLocator.now(primary).size() == 1) {
            return false;
        }
        return colocation.hasInfluence() || !ResourceLocator.isActive(primary);
    }

    /** Runs the work while the recursion skips this resource, whose scores are being changed. */
    void whileSkipping(ScheduledResource resource, Runnable work) {
        var isFirst = asked.add(resource);
        work.run();
        if (isFirst) {
            asked.remove(resource);
        }
    }

    /** The resource's own scores plus those of its primaries. Used to sort resources. */
    NodeScores own(ScheduledResource resource) {
        if (resource instanceof Group group) {
            return group.children().isEmpty()
                    ? NodeScores.of(group.allowed())
                    : own(group.children().getLast());
        }
        asked.add(resource);
        var scores = further(resource, resource, NodeScores.of(resource.allowed()),
                new Ask(1, EnumSet.of(Option.ASK_PRIMARIES)));
        asked.remove(resource);
        return scores == null ? NodeScores.of(resource.allowed()) : scores;
    }

    private record Ask(float factor, EnumSet<Option> options) {}

    /**
     * Adds the preferences of the source to the target's scores.
     *
     * @return the sum, or the given scores if there is nothing to add
     */
    NodeScores add(ScheduledResource source, ScheduledResource target, NodeScores scores, Colocation via,
            EnumSet<Option> options) {
        return add(source, target, scores, via, new Ask(factor(via), options));
    }

    private NodeScores add(ScheduledResource source, ScheduledResource target, NodeScores scores,
            Colocation via, Ask ask) {
        if (!asked.add(source)) {
            return scores;
        }
        try {
            if (source instanceof Group group) {
                return group.children().isEmpty()
                        ? scores
                        : add(group.children().getFirst(), target, scores, via, ask);
            }
            var sum = scores.copy();
            addMatching(sum, new Pairing(source, target, via), ask);
            var result = further(source, target, sum, ask);
            return result == null ? scores : result;
        } finally {
            asked.remove(source);
        }
    }

    /** Recurses into the resources colocated with the source. Returns null to discard the sum. */
    private @Nullable NodeScores further(ScheduledResource source, ScheduledResource target, NodeScores sum,
            Ask ask) {
        var result = sum;
        if (sum.isAnyOpen()) {
            var end = ask.options().contains(Option.ASK_PRIMARIES) ? End.DEPENDENT : End.PRIMARY;
            var options = EnumSet.copyOf(ask.options());
            options.add(Option.KEEP_ACTIVE);
            for (var colocation : lists.of(source, end)) {
                if (end == End.DEPENDENT || hasInfluence(colocation, colocation.primary())) {
                    var factor = ask.factor() * colocation.score().value() / INFINITY;
                    result = add(end.other(colocation), target, result, colocation, new Ask(factor, options));
                }
            }
        } else if (ask.options().contains(Option.KEEP_ACTIVE)) {
            return null;
        }
        if (ask.options().contains(Option.NO_NEGATIVE)) {
            result.settle();
        }
        return result;
    }

    /** A source whose scores are added to a target, and the colocation that links them. */
    private record Pairing(ScheduledResource source, ScheduledResource target, Colocation via) {

        /**
         * Whether nodes match by name alone: the attribute is #uname, and neither side uses a container's
         * host.
         */
        boolean isByName() {
            return via.nodeAttribute().equals("#uname") && !ResourceLocator.usesHostAttributes(source)
                    && !ResourceLocator.usesHostAttributes(target);
        }
    }

    private void addMatching(NodeScores sum, Pairing pairing, Ask ask) {
        var best = bestScores(pairing);
        for (var i = 0; i < sum.size(); i++) {
            var score = best.of(sum.node(i));
            if (sum.score(i) == NodeScores.OUT
                    || (ask.factor() < 0 && score < 0 && isUnwelcome(pairing.via(), score))) {
                continue;
            }
            var changed = new Score(sum.score(i)).plus(new Score(delta(ask.factor(), score))).value();
            if (!ask.options().contains(Option.NO_NEGATIVE) || changed >= 0 || sum.score(i) < 0) {
                sum.score(i, changed);
            } else if (sum.score(i) > 0) {
                sum.score(i, NodeScores.OUT);
            }
        }
    }

    /**
     * A primary is not attracted to the nodes that an anti-colocated dependent cannot use. The exception is a
     * dependent with only one allowed node: the primary makes room for it.
     */
    private static boolean isUnwelcome(Colocation via, int score) {
        return via.primary().stickiness().value() >= -score || !hasInfluence(via, via.primary())
                || !isAllowedOnOne(via.dependent());
    }

    private static boolean isAllowedOnOne(ScheduledResource resource) {
        return resource.allowed().values().stream().filter(weight -> weight.score().value() >= 0).limit(2)
                .count() == 1;
    }

    /** The rounded product. A product that is not zero never rounds to zero. */
    private static int delta(float factor, int score) {
        var exact = factor * score;
        var rounded = (int) (exact < 0 ? exact - 0.5 : exact + 0.5);
        if (rounded != 0 || score == 0 || factor == 0) {
            return rounded;
        }
        return factor > 0 ? 1 : -1;
    }

    /** The source's best score among the nodes with the same value of the colocation's attribute. */
    private interface Best {

        int of(Node node);
    }

    private static Best bestScores(Pairing pairing) {
        var source = pairing.source();
        if (pairing.isByName()) {
            return node -> {
                var weight = source.allowed().get(node);
                return AvailableNodes.isUsable(node)
                        && (weight != null || !extra(pairing, node).equals(Score.ZERO))
                                ? score(pairing, node)
                                : Score.MINUS_INFINITY.value();
            };
        }
        var attribute = pairing.via().nodeAttribute();
        var byValue = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
        for (var node : source.allowed().keySet()) {
            if (AvailableNodes.isUsable(node)) {
                byValue.merge(ResourceLocator.attribute(node, attribute, source).orElse(UNSET),
                        score(pairing, node),
                        Math::max);
            }
        }
        return node -> byValue.getOrDefault(
                ResourceLocator.attribute(node, attribute, pairing.target()).orElse(UNSET),
                Score.MINUS_INFINITY.value());
    }

    private static int score(Pairing pairing, Node node) {
        var weight = pairing.source().allowed().get(node);
        var own = weight == null ? Score.ZERO : weight.score();
        return own.plus(extra(pairing, node)).value();
    }

    /**
     * The group's location scores, if the dependent is a group member other than the first. Only the first
     * member's weights contain them.
     */
    private static Score extra(Pairing pairing, Node node) {
        var source = pairing.source();
        var group = source.parent().filter(Group.class::isInstance);
        if (source != pairing.via().dependent() || !pairing.via().isConfigured() || group.isEmpty()
                || source == group.get().children().getFirst()) {
            return Score.ZERO;
        }
        return group.get().constraints().locations().stream()
                .filter(location -> Locations.holdsFor(source, location))
                .map(location -> location.scores().getOrDefault(node, Score.ZERO))
                .reduce(Score.ZERO, Score::plus);
    }
}
