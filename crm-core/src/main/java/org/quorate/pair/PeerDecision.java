package org.quorate.pair;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.quorate.decision.fencing.DeviceTrust;
import org.quorate.decision.fencing.FencingInhibition;
import org.quorate.decision.fencing.PeerFencing;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.membership.NodeName;
import org.quorate.rules.Observers;

/** What a node may do about a peer that does not answer. */
sealed interface PeerDecision {

    /** The peer is out, so the node goes on alone. */
    record Out() implements PeerDecision {}

    /**
     * The node shoots once the peer has been silent for that long.
     *
     * @param ifOff the silence that is enough if the devices report the peer as off
     */
    record Shoots(NodeName peer, List<PeerFencing.Shot> ways, Duration after,
            Duration ifOff) implements PeerDecision {}

    /** The node waits for the peer or the operator. */
    record Waits(String why) implements PeerDecision {}

    static PeerDecision of(WholeLog log, PairInputs inputs, NodeName self, Instant now) {
        var found = log.peer(self);
        if (found.isEmpty()) {
            return new Waits("a change of the voters is open");
        }
        var peer = found.get();
        if (log.isOut(self, peer)) {
            return new Out();
        }
        if (!mayShoot(log, inputs, self)) {
            return new Waits(
                    "this node has left or was restarted, so " + peer + " may have gone on without it");
        }
        if (inputs.own().isLeaving()) {
            return new Waits(self + " fences nobody while it shuts down, because it would take nothing over");
        }
        var inhibition = log.states().stream()
                .flatMap(state -> FencingInhibition.reason(state, self, peer, now).stream())
                .findFirst();
        if (inhibition.isPresent()) {
            return new Waits(inhibition.get());
        }
        boolean isWitnessed = WitnessOrder.inPair(log.states(), peer).isPresent();
        var ways = PeerFencing.at(log.last(), self, peer, now).stream()
                .filter(way -> isWitnessed || !log.isWitness(way)).toList();
        if (ways.isEmpty()) {
            return new Waits(PeerFencing.obstacle(log.last().configuration(), peer, now, isWitnessed)
                    .or(() -> DeviceTrust.refutations(log.last(), now).stream().findFirst())
                    .orElse("the fence devices are banned from this node"));
        }
        return Observers.answer(inputs.state().configuration(), inputs.attributes())
                ? new Shoots(peer, ways, PeerFencing.silenceNeeded(log.last(), self, peer, now),
                        PeerFencing.leastSilence(log.last(), peer))
                : new Waits("no observer answers, so this node may be the one that is cut off");
    }

    /**
     * Whether the peer cannot have gone on alone. For that it would have had to fence this node, which ends a
     * boot, or to find it out, which takes a wish to leave. Having heard the peer proves neither.
     */
    static boolean mayShoot(WholeLog log, PairInputs inputs, NodeName self) {
        return inputs.own().hasJoined() && log.isIn(self);
    }
}
