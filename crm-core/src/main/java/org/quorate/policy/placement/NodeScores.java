package org.quorate.policy.placement;

import java.util.Map;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Weight;
import org.quorate.state.work.Reason;

/** A working copy of node scores. Changes to it do not affect the weights that it came from. */
final class NodeScores {

    /** Marks a node that is left out of sums until {@link #settle}. */
    static final int OUT = Integer.MIN_VALUE;

    private final Node[] nodes;
    private final int[] scores;

    private NodeScores(Node[] nodes, int[] scores) {
        this.nodes = nodes;
        this.scores = scores;
    }

    static NodeScores of(Map<Node, Weight> weights) {
        var nodes = new Node[weights.size()];
        var scores = new int[nodes.length];
        var i = 0;
        for (var weight : weights.values()) {
            nodes[i] = weight.node();
            scores[i++] = weight.score().value();
        }
        return new NodeScores(nodes, scores);
    }

    /** Creates the scores for a single node, starting at 0. */
    static NodeScores of(Node node) {
        return new NodeScores(new Node[]{node}, new int[]{0});
    }

    NodeScores copy() {
        return new NodeScores(nodes, scores.clone());
    }

    int size() {
        return nodes.length;
    }

    Node node(int index) {
        return nodes[index];
    }

    int score(int index) {
        return scores[index];
    }

    void score(int index, int changed) {
        scores[index] = changed;
    }

    /** The score of a node, or {@code otherwise} if the node is not included. */
    int of(Node node, int otherwise) {
        for (var i = 0; i < nodes.length; i++) {
            if (nodes[i] == node) {
                return scores[i];
            }
        }
        return otherwise;
    }

    boolean isAnyOpen() {
        for (var i = 0; i < nodes.length; i++) {
            if (scores[i] >= 0 && AvailableNodes.isUsable(nodes[i])) {
                return true;
            }
        }
        return false;
    }

    /** Gives the nodes that were left out the score 1. */
    void settle() {
        for (var i = 0; i < scores.length; i++) {
            if (scores[i] == OUT) {
                scores[i] = 1;
            }
        }
    }

    /** Writes these scores back to the weights. */
    void into(Map<Node, Weight> weights, Reason reason) {
        for (var i = 0; i < nodes.length; i++) {
            var weight = weights.get(nodes[i]);
            if (weight != null) {
                weight.become(new Score(scores[i]), reason);
            }
        }
    }
}
