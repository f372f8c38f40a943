package org.quorate.state.ownership;

import java.time.Duration;
import java.util.TreeMap;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.state.Applied;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.RuleChange;

/**
 * A time that a member asks the log for, and that lengthens its terms. It is kept in whole milliseconds among
 * the node's private attributes, so that it ends as they do.
 *
 * @param since the change of the rules that brought it
 */
record NodeTime(String name, Duration longest, RuleChange since) {

    Duration of(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        var text = status == null ? null : status.attributes().get(Attributes.privately(name));
        return text != null && text.matches("\\d{1," + digits() + "}")
                ? Duration.ofMillis(Long.parseLong(text))
                : Duration.ZERO;
    }

    private int digits() {
        return Long.toString(longest.toMillis()).length();
    }

    boolean isPossible(ClusterState state) {
        return RuleChange.GRACES.isInForce(state) && since.isInForce(state);
    }

    Applied set(ClusterState state, NodeName node, Incarnation incarnation, Duration length) {
        var status = state.nodes().get(node);
        if (!isPossible(state) || status == null || !status.isMember()
                || !status.incarnation().equals(incarnation)) {
            return Applied.duplicate(state);
        }
        long millis = Math.clamp(length.toMillis(), 0, longest.toMillis());
        var attributes = new TreeMap<>(status.attributes());
        attributes.compute(Attributes.privately(name), (_, _) -> millis == 0 ? null : Long.toString(millis));
        return Applied.noted(state.with(node, status.withAttributes(attributes)));
    }
}
