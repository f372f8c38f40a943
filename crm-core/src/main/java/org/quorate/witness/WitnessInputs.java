package org.quorate.witness;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.quorate.agent.FenceDevice;
import org.quorate.decision.fencing.WitnessUse;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.WitnessStanding;
import org.quorate.state.WitnessTerms;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.Witnesses;

/**
 * What a node's applied state means for the witness. Make one for each state, and not for each step.
 *
 * @param device the witness to read
 * @param patience present if the node should submit
 */
public record WitnessInputs(ClusterState state, Self self, Optional<FenceDevice> device,
        Optional<Duration> patience) {

    /** One run of a daemon. */
    public record Self(NodeName node, String life, String boot, Duration resetTakes) {}

    public static WitnessInputs of(ClusterState state, Self self, Instant now) {
        var node = self.node();
        var device = WitnessUse.device(state, node, now);
        return new WitnessInputs(state, self, device, device.filter(
                _ -> Witnesses.obstacle(state, node).isEmpty() && WitnessUse.isAskedOf(state, node, now))
                .map(_ -> Owners.timings(state.configuration()).failureDetection()
                        .plus(Graces.longest(state, node))));
    }

    long index() {
        return state.position().index();
    }

    WitnessStanding standing() {
        return Witnesses.standing(state, self.node());
    }

    private Optional<NodeStatus> status() {
        return Optional.ofNullable(state.nodes().get(self.node()));
    }

    /** Under any daemon. */
    boolean isMember() {
        return status().filter(NodeStatus::isMember).isPresent();
    }

    /** Whether the node's last join was this daemon's. */
    boolean hasJoined() {
        return status().filter(status -> status.life().equals(self.life())).isPresent();
    }

    /** Whether it is the sole voter of a pair, and this daemon has not joined. */
    boolean startsAlone() {
        return !hasJoined() && Pairs.peerLeftBehind(state, self.node()).isPresent();
    }

    /**
     * Whether the reading shows nothing that this log lacks. A node signs only as a member, so a log that is
     * no old copy knows the boot of each signature. And a sole voter's epoch has never had a peer to write a
     * poison pill.
     */
    boolean knowsAllOf(WitnessReading reading) {
        long epoch = state.voters().lineage().epoch();
        return reading.mailboxes().stream().filter(box -> box.node().equals(self.node())).count() >= reading
                .needed()
                && reading.mailboxes().stream().allMatch(box -> isLastKnownBoot(box)
                        && !(box.mail() instanceof Mail.PoisonPill pill && pill.epoch() == epoch));
    }

    private boolean isLastKnownBoot(WitnessReading.Mailbox box) {
        var known = state.nodes().get(box.node());
        return known == null || known.traits().boot().id().equals(box.boot());
    }

    boolean hasLeft() {
        return hasJoined() && status().filter(status -> status.presence() == Presence.LEFT).isPresent();
    }

    boolean reaches(WitnessReading reading) {
        return reading.signedBy(self.node(), self.boot()).size() >= reading.needed();
    }

    /** The terms on which the node would submit after that read. */
    Optional<WitnessTerms> offer(WitnessReading reading) {
        return patience
                .filter(_ -> reaches(reading)).map(
                        length -> new WitnessTerms(self.boot(), state.voters().lineage().epoch(),
                                reading.signedBy(self.node(), self.boot()).stream()
                                        .map(WitnessReading.Mailbox::id).toList(),
                                reading.needed(), reading.timeout(), length, self.resetTakes()));
    }

    /**
     * Whether the node keeps these terms. A witness that fails is no reason to withdraw, but a new disk is.
     */
    boolean keeps(WitnessTerms terms, WitnessReading reading) {
        return !hasLeft() && patience.equals(Optional.of(terms.patience()))
                && self.resetTakes().equals(terms.resetTakes())
                && offer(reading).stream().allMatch(offer -> terms.mailboxes().containsAll(offer.mailboxes())
                        && offer.needed() == terms.needed());
    }

    /** What is wrong with a reading; empty if nothing is. */
    String fault(WitnessReading reading) {
        return !reading.fault().isEmpty()
                ? reading.fault()
                : state.nodes().entrySet().stream()
                        .filter(node -> node.getValue().isMember() && node.getValue().traits().witness()
                                .terms()
                                .filter(terms -> reading.of(node.getKey(), terms).size() < terms.blocking())
                                .isPresent())
                        .map(node -> node.getKey() + " reads another witness under the same name").findFirst()
                        .orElse("");
    }
}
