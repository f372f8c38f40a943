package org.quorate.decision.fencing;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.model.text.Durations;
import org.quorate.state.Boot;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.WitnessStanding;
import org.quorate.state.WitnessTerms;
import org.quorate.state.ownership.Witnesses;
import org.quorate.state.work.Work;

/**
 * A request to fence one boot of a node by the witness.
 *
 * @param index the last command in the writer's log
 * @param leaseWait how old the target's last lease must be
 * @param lost the incarnation whose loss a majority must confirm; empty in a pair, where each lease needs the
 *     writer's own answer
 */
public record WitnessOrder(NodeName target, Boot boot, WitnessTerms terms, long index, Duration leaseWait,
        Optional<Incarnation> lost) {

    /**
     * Empty unless the peer has submitted, on the same terms, in every state that the writer's log may come
     * to.
     */
    public static Optional<WitnessOrder> inPair(List<ClusterState> states, NodeName peer) {
        var standings = states.stream().map(state -> Witnesses.standing(state, peer)).toList();
        return of(states.getLast(), peer,
                standings.stream().map(WitnessStanding::window).reduce(Duration.ZERO, Durations::longer),
                Optional.empty())
                .filter(_ -> states.stream().allMatch(state -> Witnesses.canFence(state, peer))
                        && standings.stream().map(WitnessStanding::terms).distinct().count() == 1);
    }

    /** Empty unless the target has submitted and is lost. */
    public static Optional<WitnessOrder> of(ClusterState state, Work.Fence fence) {
        var target = state.nodes().get(fence.target());
        return target == null || target.isMember() || !Witnesses.canFence(state, fence.target())
                ? Optional.empty()
                : of(state, fence.target(), target.traits().witness().window(),
                        Optional.of(target.incarnation()));
    }

    private static Optional<WitnessOrder> of(ClusterState state, NodeName target, Duration window,
            Optional<Incarnation> lost) {
        return Optional.ofNullable(state.nodes().get(target)).map(NodeStatus::traits)
                .flatMap(traits -> traits.witness().terms()
                        .map(terms -> new WitnessOrder(target, traits.boot(), terms, state.position().index(),
                                terms.afterLease(window), lost)));
    }

    /** The question covers the leases of earlier incarnations too. */
    public Optional<TakeoverQuestion> question(long id) {
        return lost.map(last -> new TakeoverQuestion(id, index,
                List.of(new Owner(target, last), new Owner(target, Incarnation.NONE)), leaseWait));
    }
}
