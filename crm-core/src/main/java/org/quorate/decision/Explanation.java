package org.quorate.decision;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;

/**
 * Why a resource is where it is, in words.
 *
 * @param headline where it runs or should run, and why
 * @param blocked what blocks it, each with a remedy
 * @param others why it is not on each other node, and what would change that
 */
public record Explanation(ResourceId resource, String headline, List<String> blocked, List<Other> others) {

    public Explanation {
        blocked = List.copyOf(blocked);
        others = List.copyOf(others);
    }

    /**
     * A node on which the resource does not run.
     *
     * @param change the smallest change that would move the resource there; empty if none is known
     */
    public record Other(NodeName node, String why, String change) {

        String line() {
            return "not on " + node + ": " + why + (change.isEmpty() ? "" : " -> " + change);
        }
    }

    /** The whole text, line by line. */
    public List<String> lines() {
        var lines = new ArrayList<String>();
        lines.add(headline);
        lines.addAll(blocked);
        others.forEach(other -> lines.add(other.line()));
        return List.copyOf(lines);
    }

    /**
     * One line per given node: the reason why the resource is not there, or the headline if it is assigned
     * there.
     */
    public List<String> about(Collection<NodeName> nodes) {
        var lines = new ArrayList<String>();
        for (var node : nodes) {
            lines.add(others.stream().filter(other -> other.node().equals(node)).findFirst().map(Other::line)
                    .orElse(headline));
        }
        return List.copyOf(lines);
    }
}
