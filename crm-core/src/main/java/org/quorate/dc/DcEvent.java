package org.quorate.dc;

import java.time.Duration;
import java.util.Set;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;

/** An input to the controller. */
public sealed interface DcEvent {

    /** A log entry was applied. The event carries the current state; intermediate states may be skipped. */
    record Applied(ClusterState state) implements DcEvent {}

    record LeadershipChanged(Leadership leadership) implements DcEvent {}

    /** The nodes that must not get the leadership from now on. */
    record Barred(Set<NodeName> nodes) implements DcEvent {}

    /** A majority of voters has not heard from this incarnation for failure-detection, or it is stuck. */
    record NodeSilent(NodeName node, Incarnation incarnation, Duration lasted,
            String why) implements DcEvent {}

    /** The proposal of that number was answered. */
    record ProposalEnded(long proposal, Answer answer) implements DcEvent {}

    /** The result of a proposal. */
    enum Answer {
        TOOK_EFFECT, CAME_TO_NOTHING
    }

    /** The timer set by {@link DcEffect.WakeAt} has fired. */
    record Woken() implements DcEvent {}
}
