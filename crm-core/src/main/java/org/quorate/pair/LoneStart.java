package org.quorate.pair;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.agent.FenceOrder;
import org.quorate.decision.fencing.PowerQuestions;
import org.quorate.decision.fencing.WitnessUse;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Pairs;

/**
 * The wait of a sole voter that cannot know whether its data folder is an old copy (docs/design/pair.md).
 *
 * <p>A node ran alone, and its disk was saved. Its peer returned, and later went on alone in turn. If the
 * node is now restored and hears nobody, its log says that it may serve, and the peer's log says the same. So
 * such a node does not join until something outside its own folder shows that the peer does not serve.
 *
 * @param questions to the devices that can tell whether the peer is off
 */
public record LoneStart(NodeName peer, List<FenceOrder> questions) {

    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
    private static final int MOST_DOUBLINGS = 6;

    /** Empty if the node need not wait, or has neither a device nor a witness to ask. */
    public static Optional<LoneStart> of(PairInputs inputs, NodeName self, Instant now) {
        var state = inputs.state();
        return Pairs.peerLeftBehind(state, self).filter(_ -> !inputs.own().isCurrent() && hasData(state))
                .map(peer -> new LoneStart(peer, PowerQuestions.toEverySwitch(state, self, peer, now)))
                .filter(start -> !start.questions().isEmpty()
                        || WitnessUse.device(state, self, now).isPresent());
    }

    private static boolean hasData(ClusterState state) {
        return state.configuration().primitives().stream()
                .anyMatch(
                        primitive -> !primitive.isFenceDevice() && Claims.isExclusive(state, primitive.id()));
    }

    /** The pause doubles, because the network may be late after a boot, and a device may hang. */
    boolean isQuestionDue(Attempts attempts, long now) {
        long pause = Math.min(LONGEST_PAUSE.toNanos(),
                Duration.ofSeconds(1L << Math.min(attempts.failures(), MOST_DOUBLINGS)).toNanos());
        return attempts.askedAt().stream().allMatch(asked -> now - asked >= pause);
    }

    String why() {
        return "its data may be an old copy, and " + peer + " may serve. It goes on when it hears " + peer
                + (questions.isEmpty() ? "" : ", or when " + peer + " is switched off") + ". If you see that "
                + peer + " runs no service, type: crm cluster force-quorum";
    }
}
