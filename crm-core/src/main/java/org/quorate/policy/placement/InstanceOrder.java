package org.quorate.policy.placement;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.Optional;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Colocation;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Weight;
import org.quorate.policy.placement.ColocatedPreferences.Option;

/**
 * The order in which instances are assigned. An instance comes first if it is, in this order: not on a banned
 * node, of higher rank, active, on a usable node where its parent is allowed, not failed, on a node that the
 * parent's colocations prefer, of lower number.
 */
final class InstanceOrder implements Comparator<ScheduledResource> {

    private final Assigner assigner;

    InstanceOrder(Assigner assigner) {
        this.assigner = assigner;
    }

    @Override
    public int compare(ScheduledResource left, ScheduledResource right) {
        var leftNodes = ResourceLocator.now(left).size();
        var rightNodes = ResourceLocator.now(right).size();
        if (leftNodes > 0 && rightNodes > 0 && leftNodes != rightNodes) {
            return Integer.compare(leftNodes, rightNodes);
        }
        var sign = Boolean.compare(isMisplaced(left), isMisplaced(right));
        if (sign == 0) {
            sign = Integer.compare(assigner.rank(right), assigner.rank(left));
        }
        return sign != 0 ? sign : compareNodes(left, right);
    }

    private static boolean isMisplaced(ScheduledResource instance) {
        return ResourceLocator.current(instance).filter(node -> !isAllowed(instance, node)).isPresent();
    }

    private static boolean isAllowed(ScheduledResource instance, Node node) {
        return instance.weight(node).filter(weight -> weight.score().value() >= 0).isPresent();
    }

    private int compareNodes(ScheduledResource left, ScheduledResource right) {
        var leftNode = ResourceLocator.current(left).filter(node -> isAllowed(left, node));
        var rightNode = ResourceLocator.current(right).filter(node -> isAllowed(right, node));
        if (leftNode.isEmpty() || rightNode.isEmpty()) {
            return leftNode.isEmpty() && rightNode.isEmpty()
                    ? compareNumbers(left, right)
                    : leftNode.isEmpty() ? 1 : -1;
        }
        var sign = Boolean.compare(AvailableNodes.isUsable(rightNode.get()),
                AvailableNodes.isUsable(leftNode.get()));
        if (sign != 0) {
            return sign;
        }
        var leftShared = shared(left, leftNode.get());
        var rightShared = shared(right, rightNode.get());
        if (leftShared.isEmpty() || rightShared.isEmpty()) {
            return leftShared.isEmpty() && rightShared.isEmpty() ? 0 : leftShared.isEmpty() ? 1 : -1;
        }
        sign = Integer.compare(leftShared.get().count(), rightShared.get().count());
        if (sign == 0) {
            sign = Boolean.compare(hasFailed(left), hasFailed(right));
        }
        if (sign == 0) {
            sign = Integer.compare(colocationScore(right, rightNode.get()),
                    colocationScore(left, leftNode.get()));
        }
        return sign != 0 ? sign : compareNumbers(left, right);
    }

    private static Optional<Weight> shared(ScheduledResource instance, Node node) {
        return instance.parent().flatMap(whole -> whole.weight(node));
    }

    private static boolean hasFailed(ScheduledResource instance) {
        return instance.status().isFailed()
                || instance.children().stream().anyMatch(InstanceOrder::hasFailed);
    }

    /** The score that the parent's colocations give to the node. */
    private int colocationScore(ScheduledResource instance, Node node) {
        var whole = instance.parent().orElse(null);
        if (whole == null || (whole.constraints().colocations().isEmpty()
                && whole.constraints().colocatedWithIt().isEmpty())) {
            return 0;
        }
        var scores = NodeScores.of(node);
        for (var colocation : whole.constraints().colocations()) {
            scores = add(colocation.primary(), instance, scores, colocation, EnumSet.noneOf(Option.class));
        }
        for (var colocation : whole.constraints().colocatedWithIt()) {
            if (ColocatedPreferences.hasInfluence(colocation, instance)) {
                scores = add(colocation.dependent(), instance, scores, colocation,
                        EnumSet.of(Option.NO_NEGATIVE));
            }
        }
        return scores.of(node, Score.MINUS_INFINITY.value());
    }

    private NodeScores add(ScheduledResource source, ScheduledResource instance, NodeScores scores,
            Colocation via,
            EnumSet<Option> options) {
        return assigner.colocatedScores().add(source, instance, scores, via, options);
    }

    private static int compareNumbers(ScheduledResource left, ScheduledResource right) {
        return Node.NAME_ORDER.compare(left.id(), right.id());
    }
}
