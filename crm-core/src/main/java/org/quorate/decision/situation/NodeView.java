package org.quorate.decision.situation;

import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.rules.NodeFacts;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.work.Reason;

/**
 * A node that can run resources. Arbiters have no view.
 *
 * @param why the reason for {@code availability}
 */
public record NodeView(NodeName name, Incarnation incarnation, Availability availability, Reason why,
        Isolation isolation, NodeFacts facts) {

    public NodeView unavailable(Availability changed, Reason because) {
        return new NodeView(name, incarnation, changed, because, isolation, facts);
    }

    public boolean isMember() {
        return availability.isMember();
    }
}
