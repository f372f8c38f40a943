package org.quorate.simulation;

import java.time.Instant;
import org.quorate.agent.AgentCall;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.lease.Message;
import org.quorate.node.NodeEvent;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;

/** A planted bug's access to one life of a node, in either the simulator or the exhaustive search. */
public interface Site {

    NodeName name();

    /** Grows with each life of this node. */
    int lifeNumber();

    /** Its CLOCK_BOOTTIME in nanoseconds. */
    long boot();

    Instant wall();

    /** What this node has applied. */
    ClusterState state();

    /** The membership part of that state. */
    Standings standings();

    Leadership leadership();

    void post(HeartbeatEvent event);

    void offer(NodeEvent event);

    /** Offers a command to the log, a little later, once. */
    void propose(Command command);

    void send(NodeName to, Message message);

    /** The guardian's deadline in boottime nanoseconds, or {@code GuardUntil.NOTHING}. */
    long guardedUntil();

    void guardUntil(long bootNanos);

    /** Runs an agent at once, whatever has been agreed. */
    void run(AgentCall call);
}
