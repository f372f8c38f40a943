package org.quorate.simulation.world;

import java.time.Instant;
import org.quorate.agent.AgentCall;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.lease.Message;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/** A planted bug's access to one life of a node, in either the simulator or the exhaustive search. */
public interface Site {

    NodeName name();

    /** The number of this life. It is incremented at each daemon start on the node. */
    int lifeNumber();

    /** The node's CLOCK_BOOTTIME in nanoseconds. */
    long boot();

    Instant wall();

    /** The state that this node has applied. */
    ClusterState state();

    /** The membership part of the applied state. */
    Standings standings();

    Leadership leadership();

    void post(HeartbeatEvent event);

    void offer(NodeEvent event);

    /** Submits a command to the log once, after a short delay. */
    void propose(Command command);

    void send(NodeName to, Message message);

    /** The guardian's current orders. */
    GuardOrders orders();

    void instruct(GuardOrders orders);

    /** Runs an agent at once, even if no transition orders it. */
    void run(AgentCall call);
}
