package org.quorate.membership.lease;

import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;

/** An effect that the heartbeat core requests. */
public sealed interface HeartbeatEffect {

    record Send(NodeName to, Message message) implements HeartbeatEffect {}

    record Tell(MembershipEvent event) implements HeartbeatEffect {}

    /**
     * Start an election at once: the leader of {@code term} is silent or has resigned, and this voter is the
     * best candidate. If a majority knows no leader, {@code silentLeader} is this node and the term is 0.
     */
    record StandForElection(NodeName silentLeader, long term) implements HeartbeatEffect {}

    /** Give up leadership, because too few voters answer this node or its log does not advance. */
    record Resign(String why) implements HeartbeatEffect {}

    /** Transfer leadership from this node to a better suited voter. */
    record HandOver(NodeName to, String why) implements HeartbeatEffect {}
}
