package org.quorate.node;

import java.time.Duration;
import org.quorate.membership.Incarnation;
import org.quorate.node.LocalState.LeaseClock;
import org.quorate.node.LocalState.Phase;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.ownership.Witnesses;

/** Joins the cluster, each time with a new incarnation. */
final class Joining {

    /** The delay before an unanswered attempt is repeated. */
    static final Duration RETRY = Duration.ofSeconds(1);

    /** The delay before a refused attempt is repeated with the newer state. */
    static final Duration AGAIN = Duration.ofMillis(50);

    private Joining() {}

    static void advance(NodeStep step) {
        if (!(step.state.phase() instanceof Phase.Joining joining)) {
            return;
        }
        var tried = joining.tried();
        var known = step.cluster().nodes().get(step.self());
        if (known != null && known.incarnation().equals(tried)
                && known.life().equals(step.state.self().life())
                && known.isMember()) {
            step.state = step.state.withPhase(new Phase.In(tried, joining.intent()))
                    .withJoinAt(Stopgaps.areWanted(step.cluster()) ? step.now.bootNanos() : 0);
            step.say("joined node=" + step.self() + " incarnation=" + tried);
            return;
        }
        if (step.now.bootNanos() < joining.notBefore()) {
            return;
        }
        if (Witnesses.isBarred(step.cluster(), step.self(), step.state.self().traits().boot())) {
            refused(step);
            return;
        }
        var next = new Incarnation(known == null ? 1 : known.incarnation().value() + 1);
        step.state = step.state.withPhase(joining.again(next, step.now.plus(RETRY)))
                .withOutbox(Outbox.EMPTY);
        if (!step.state.lease().mine().equals(next)) {
            step.state = step.state.withLease(LeaseClock.NONE);
        }
        step.add(new NodeEffect.TakeIncarnation(next));
        step.submit(new Command.NodeJoined(step.self(), next, step.state.self().life(),
                step.state.self().traits(),
                step.now.wall()));
    }

    /** The log refused the join, because its state expects another incarnation. */
    static void refused(NodeStep step) {
        if (step.state.phase() instanceof Phase.Joining joining) {
            step.state = step.state.withPhase(joining.again(joining.tried(), step.now.plus(AGAIN)));
        }
    }

    /** The incarnation with which this node is trying to join; NONE if it is not joining. */
    static Incarnation tried(NodeStep step) {
        return step.state.phase() instanceof Phase.Joining joining ? joining.tried() : Incarnation.NONE;
    }

    /** Whether the log has ended the incarnation under which this node is a member. */
    static boolean isDeclaredLost(NodeStep step, ClusterState cluster) {
        if (!(step.state.phase() instanceof Phase.In(var mine, _))) {
            return false;
        }
        var known = cluster.nodes().get(step.self());
        return known == null || !known.incarnation().equals(mine) || switch (known.presence()) {
            case MEMBER, LEAVING, RESTARTING, LEFT -> false;
            case LOST, FENCED -> true;
        };
    }
}
