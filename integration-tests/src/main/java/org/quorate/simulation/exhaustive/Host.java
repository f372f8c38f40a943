package org.quorate.simulation.exhaustive;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.membership.lease.HeartbeatState;
import org.quorate.membership.lease.Message;
import org.quorate.node.LocalState;
import org.quorate.node.NodeEffect;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.FeatureLevel;

/** A machine: its daemon, its guardian's orders and the state of the resource. */
final class Host {

    /** Whether the daemon runs. */
    enum Health {
        UP, DOWN
    }

    /** The machine's name, and the state and life of its daemon. */
    record Identity(NodeName name, Health health, int life) {}

    /**
     * The messages in transit.
     *
     * @param renew the newest Renew, the same for every voter; dropped when time passes
     * @param asks the newest takeover question to each voter
     * @param late delayed answers to this node
     * @param offers commands for the log
     */
    record Post(Message.@Nullable Renew renew, SortedMap<NodeName, Message.TakeoverAsk> asks,
            SortedMap<NodeName, Message.Answer> late, List<NodeEffect.Submit> offers) {

        static final Post EMPTY = new Post(null, new TreeMap<>(), new TreeMap<>(), List.of());
    }

    /** The states of the heartbeats and of the node controller, with their wake-up times. */
    record DaemonState(HeartbeatState heartbeats, long heartbeatsWake, LocalState local, long nodeWake) {

        static DaemonState none(NodeName name, NodeStatus.Kind kind, Standings known) {
            return new DaemonState(HeartbeatState.begin(known, 0), Long.MAX_VALUE, LocalState.initial(
                    new LocalState.Self(name, name.value(), new NodeStatus.Traits(kind,
                            NodeStatus.Isolation.GUARDIAN, FeatureLevel.NEWEST), Inheritance.NOTHING,
                            LocalState.Pausing.POSSIBLE)),
                    Long.MAX_VALUE);
        }
    }

    final NodeName name;
    final Health health;
    final int life;
    final MachineState machine;
    final Agreed applied;
    final DaemonState daemon;
    final Post post;
    /** Identifies equivalent hosts. Set once by {@link HostStepCache}. */
    int number = -1;

    Host(Identity identity, MachineState machine, Agreed applied, DaemonState daemon, Post post) {
        this.name = identity.name();
        this.health = identity.health();
        this.life = identity.life();
        this.machine = machine;
        this.applied = applied;
        this.daemon = daemon;
        this.post = post;
    }

    boolean isUp() {
        return health == Health.UP;
    }

    /** Whether the resource has its exclusive role here. */
    boolean isActive() {
        return machine.service() == MachineState.Service.OWNED;
    }

    /**
     * The fields that can affect future leases and takeovers. Failure detection state is left out, because in
     * this search any node may be declared lost at any time.
     */
    List<Object> equivalenceKey() {
        if (!isUp()) {
            return List.of(name, life, machine, applied.number(), post.late());
        }
        var heartbeats = daemon.heartbeats();
        var local = daemon.local();
        return List.of(name, life, machine, applied.number(), post, heartbeats.holder(), heartbeats.book(),
                heartbeats.takeovers(), heartbeats.renewedAt(), heartbeats.counts(), local.phase(),
                local.lease(), local.actions(), local.outbox(), local.holds(), local.graces().timers());
    }
}
