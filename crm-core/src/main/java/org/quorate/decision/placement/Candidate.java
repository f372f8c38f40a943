package org.quorate.decision.placement;

import java.util.List;
import java.util.Optional;
import org.pcollections.TreePVector;
import org.quorate.membership.NodeName;
import org.quorate.model.Score;
import org.quorate.state.work.Reason;

/**
 * A node that a resource could run on.
 *
 * @param score the node's score; below 0 the resource must not run there
 * @param reasons the parts of the score, in the order in which the rules were applied
 * @param bans those reasons that have the score -INFINITY
 * @param influences the negative preferences of its dependents; they count in the score, but are listed apart
 */
public record Candidate(NodeName node, Score score, List<Reason> reasons, List<Reason> bans,
        List<Reason> influences) {

    public Candidate {
        // Thousands of constraints can add a reason each, so these lists are never copied.
        reasons = TreePVector.from(reasons);
        bans = TreePVector.from(bans);
        influences = TreePVector.from(influences);
    }

    public static Candidate of(NodeName node) {
        return new Candidate(node, Score.ZERO, List.of(), List.of(), List.of());
    }

    public boolean isPossible() {
        return score.value() >= 0;
    }

    /** The reason why the resource is banned from the node; empty if no single score is -INFINITY. */
    public Optional<Reason> ban() {
        return bans.stream().findFirst();
    }

    /** Adds a part of the score. Stickiness is listed once, although a start in flight adds to it. */
    public Candidate plus(Score more, Reason reason) {
        var isListed = reason.kind() == Reason.Kind.STICKINESS && reasons.contains(reason);
        return new Candidate(node, score.plus(more), isListed ? reasons : with(reasons, reason),
                more.isMinusInfinite() ? with(bans, reason) : bans, influences);
    }

    private static List<Reason> with(List<Reason> before, Reason reason) {
        return TreePVector.from(before).plus(reason);
    }

    /** Adds the preference of a dependent. It is listed only if it is negative. */
    public Candidate influenced(Score more, Reason by) {
        return new Candidate(node, score.plus(more), reasons, bans,
                more.value() < 0 ? with(influences, by) : influences);
    }
}
