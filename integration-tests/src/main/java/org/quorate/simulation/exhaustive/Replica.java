package org.quorate.simulation.exhaustive;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;

/**
 * One node's copy of a pair's log, and its part in fencing.
 *
 * @param stored the last entry on its disk, which need not be committed
 * @param isSole whether it has gone on alone, and has not taken its peer back
 * @param hasJoined whether the node has applied its own join since its machine booted
 * @param shot the node's shot at its peer, during which the replica is closed
 */
record Replica(Agreed stored, boolean isSole, boolean hasJoined, Optional<Shot> shot) {

    /**
     * A shot that is under way, with what the controller will do on each answer of the device.
     *
     * @param hasHit whether the peer's power has been cut. It may have booted since
     */
    record Shot(Optional<Command.WentAlone> ifOff, Optional<Command.WentAlone> ifFailed, boolean hasHit) {}

    /**
     * The replicas of all hosts. A cluster that is no pair has none, because its log is assumed correct.
     *
     * @param number the same for equal maps
     */
    record All(int number, Map<NodeName, Replica> byNode) {

        static final All NONE = new All(0, Map.of());

        Replica of(Host host) {
            return Objects.requireNonNull(byNode.get(host.name));
        }
    }

    Replica storing(Agreed last) {
        return new Replica(last, isSole, hasJoined, shot);
    }

    Replica with(Optional<Shot> other) {
        return new Replica(stored, isSole, hasJoined, other);
    }
}
