package org.quorate.pair;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.quorate.decision.fencing.PeerFencing;
import org.quorate.membership.NodeName;
import org.quorate.model.WitnessAgents;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.apply.Apply;
import org.quorate.state.ownership.Pairs;

/**
 * All that a replica's log may come to: its applied state, and the state after each later command. The peer
 * may know any of those to be committed, so what this node relies on must hold in all of them.
 *
 * @param replicas the nodes in the log's own replica lists
 */
public record WholeLog(List<ClusterState> states, Set<NodeName> replicas) {

    public WholeLog {
        states = List.copyOf(states);
    }

    static WholeLog of(ClusterState applied, SortedMap<Long, Command> later, Set<NodeName> replicas) {
        var states = new ArrayList<>(List.of(applied));
        later.forEach((index, command) -> states.add(Apply.apply(states.getLast(), index, command).state()));
        return new WholeLog(states, replicas);
    }

    /** What is known without closing the replica. */
    static WholeLog asApplied(PairInputs inputs) {
        return new WholeLog(List.of(inputs.state()), inputs.replicas());
    }

    ClusterState applied() {
        return states.getFirst();
    }

    ClusterState last() {
        return states.getLast();
    }

    /** The other node, if this is a pair throughout and no third replica can be part of a majority. */
    Optional<NodeName> peer(NodeName self) {
        return Pairs.peer(applied(), self).filter(peer -> Set.of(self, peer).containsAll(replicas)
                && states.stream().allMatch(state -> Pairs.peer(state, self).equals(Optional.of(peer))));
    }

    boolean isOut(NodeName self, NodeName peer) {
        return states.stream().allMatch(state -> Pairs.isOut(state, self, peer));
    }

    boolean isIn(NodeName self) {
        return states.stream().allMatch(state -> Pairs.isIn(state, self));
    }

    boolean isWitness(PeerFencing.Shot way) {
        return WitnessAgents.isWitness(last().configuration(), way.name());
    }
}
