package org.quorate.pair;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.quorate.decision.fencing.DeviceTrust;
import org.quorate.decision.fencing.Shots;
import org.quorate.decision.fencing.Truce;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.membership.NodeName;
import org.quorate.rules.Observers;

/** What a node may do about a peer that does not answer. */
sealed interface Verdict {

    /** The peer is out, so the node goes on alone. */
    record Out() implements Verdict {}

    /**
     * The node shoots once the peer has been silent for that long.
     *
     * @param ifOff the silence that is enough if the devices report the peer as off
     */
    record Shoots(NodeName peer, List<Shots.Shot> ways, Duration after, Duration ifOff) implements Verdict {}

    /** The node waits for the peer or the operator. */
    record Waits(String why) implements Verdict {}

    static Verdict of(WholeLog log, Sight sight, NodeName self, Instant now) {
        var found = log.peer(self);
        if (found.isEmpty()) {
            return new Waits("a change of the voters is open");
        }
        var peer = found.get();
        if (log.isOut(self, peer)) {
            return new Out();
        }
        if (!mayShoot(log, sight, self)) {
            return new Waits(
                    "this node has left or was restarted, so " + peer + " may have gone on without it");
        }
        if (sight.own().isLeaving()) {
            return new Waits(self + " fences nobody while it shuts down, because it would take nothing over");
        }
        var truce = log.states().stream().flatMap(state -> Truce.reason(state, self, peer, now).stream())
                .findFirst();
        if (truce.isPresent()) {
            return new Waits(truce.get());
        }
        boolean isWitnessed = WitnessOrder.inPair(log.states(), peer).isPresent();
        var ways = Shots.at(log.last(), self, peer, now).stream()
                .filter(way -> isWitnessed || !log.isWitness(way)).toList();
        if (ways.isEmpty()) {
            return new Waits(Shots.obstacle(log.last().configuration(), peer, now, isWitnessed)
                    .or(() -> DeviceTrust.refutations(log.last(), now).stream().findFirst())
                    .orElse("the fence devices are banned from this node"));
        }
        return Observers.answer(sight.state().configuration(), sight.attributes())
                ? new Shoots(peer, ways, Shots.silenceNeeded(log.last(), self, peer, now),
                        Shots.leastSilence(log.last(), peer))
                : new Waits("no observer answers, so this node may be the one that is cut off");
    }

    /**
     * Whether the peer cannot have gone on alone. For that it would have had to fence this node, which ends a
     * boot, or to find it out, which takes a wish to leave. Having heard the peer proves neither.
     */
    static boolean mayShoot(WholeLog log, Sight sight, NodeName self) {
        return sight.own().hasJoined() && log.isIn(self);
    }
}
