package org.quorate.node;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.membership.Incarnation;
import org.quorate.model.Configuration;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.HeldResources;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Pairs;
import org.quorate.state.ownership.TermsChanges;
import org.quorate.state.ownership.Witnesses;

/**
 * Shuts a node down cleanly. It asks to leave, waits until its resources have moved, reports that and exits.
 * Without a lease it cannot ask. It then stops everything itself, and the others will declare it lost.
 *
 * <p>An idle node stays while its vote carries another node that is still stopping its resources.
 */
public final class Leaving {

    private static final Duration LONGEST = Duration.ofMinutes(20);

    /**
     * Machines that are shut down together get their signals at different times. The last voter that a busy
     * node needs waits this long for that node to ask too.
     */
    static final Duration STRAGGLERS = Duration.ofSeconds(5);

    /** How long a node whose shutdown is under way waits for a lease that has ended. */
    static final Duration HICCUP = Duration.ofSeconds(5);

    private Leaving() {}

    /** When an incarnation first asked to leave, in boottime nanoseconds. Its waits count from there. */
    public record Begun(Incarnation by, long at) {

        static final Begun NEVER = new Begun(Incarnation.NONE, 0);
    }

    static void advance(NodeStep step) {
        if (step.state.phase() instanceof Phase.In(var mine, var intent) && intent == Intent.LEAVE) {
            leave(step, mine);
        } else if (step.state.phase() instanceof Phase.Joining joining && joining.intent() == Intent.LEAVE
                && (step.now.bootNanos() >= hiccupEnd(joining) || IsolationPhase.stoppable(step).isEmpty())) {
            IsolationPhase.shutDown(step, "leaving, and not a member");
        }
        if (step.state.phase() instanceof Phase.Isolating && !step.holds().isReleasing()) {
            step.state = step.state.withPhase(new Phase.Gone());
            step.add(new NodeEffect.Exit("nothing that it manages runs here any more"));
        }
    }

    /** A node that was declared lost in the middle of its shutdown tries to finish it as a member. */
    static long hiccupEnd(Phase.Joining joining) {
        return joining.since() + HICCUP.toNanos();
    }

    private static void leave(NodeStep step, Incarnation mine) {
        var known = step.cluster().nodes().get(step.self());
        if (known == null || !known.incarnation().equals(mine)) {
            return;
        }
        if (known.presence() == Presence.LEFT) {
            step.state = step.state.withPhase(new Phase.Gone());
            step.add(new NodeEffect.Exit("left the cluster cleanly"));
            return;
        }
        if (!step.state.clocks().leaving().by().equals(mine)
                && (step.holdsLease() || known.presence() == Presence.LEAVING)) {
            step.state = step.state.withLeaving(new Begun(mine, step.now.bootNanos()));
        }
        if (!step.holdsLease()) {
            if (!awaitsLease(step, known)) {
                IsolationPhase.shutDown(step, "leaving, and no lease is held");
            }
            return;
        }
        if (known.presence() == Presence.MEMBER) {
            step.offer(new Command.NodeLeaving(step.self(), mine, step.now.wall()));
            return;
        }
        if (known.presence() == Presence.RESTARTING) {
            // The log lets only a plain member leave, so the node becomes one again.
            IsolationPhase.lost(step, "it is to leave after it has announced a restart");
            step.noteChange();
            advance(step);
            return;
        }
        if (known.presence() != Presence.LEAVING) {
            return;
        }
        boolean isLate = step.now.bootNanos() >= escalation(step.state);
        if (isIdle(step) && (isLate || !(isVoteNeeded(step) || awaitsTerms(step)))) {
            step.offer(new Command.NodeLeft(step.self(), mine, step.now.wall()));
        } else if (isLate) {
            IsolationPhase.shutDown(step,
                    "leaving, and not everything was stopped within shutdown-escalation");
        }
    }

    /** The longest time that a leaving node waits for resources to move or stop. */
    public static Duration limit(Configuration configuration) {
        return Durations.parse(OptionCatalog.property(configuration, "shutdown-escalation")).orElse(LONGEST);
    }

    private static long escalation(LocalState state) {
        return after(state, limit(state.cluster().configuration()));
    }

    /** A wait of centuries must not overflow. */
    private static long after(LocalState state, Duration wait) {
        return state.clocks().leaving().at()
                + Math.min(TimeUnit.NANOSECONDS.convert(wait), Long.MAX_VALUE / 2);
    }

    /** The future times at which a wait of this leaving node ends, in boottime nanoseconds. */
    static LongStream wakeUps(LocalState state, Now now) {
        return LongStream.of(escalation(state), after(state, STRAGGLERS), hiccupEnd(state))
                .filter(at -> at > now.bootNanos());
    }

    private static long hiccupEnd(LocalState state) {
        return state.lease().untilBootNanos() + HICCUP.toNanos();
    }

    /** A missing lease cuts no stop short, and a short gap does not end an orderly shutdown. */
    private static boolean awaitsLease(NodeStep step, NodeStatus known) {
        if (known.presence() != Presence.LEAVING
                || step.now.bootNanos() >= escalation(step.state)) {
            return false;
        }
        return !step.state.actions().begun().isEmpty() || (step.now.bootNanos() < hiccupEnd(step.state)
                && (!isIdle(step) || isVoteNeeded(step)));
    }

    /**
     * Whether this node's exit could end the quorum of a node that is stopping its resources, or is about to.
     * Idle nodes that are leaving count as gone, because they may exit at the same moment.
     */
    private static boolean isVoteNeeded(NodeStep step) {
        var cluster = step.cluster();
        var voters = cluster.voters().areKnown() ? cluster.voters().names() : cluster.nodes().keySet();
        boolean awaitsStragglers = !Pairs.isPair(cluster)
                && step.now.bootNanos() < after(step.state, STRAGGLERS);
        int staying = 0;
        boolean carries = false;
        for (var node : cluster.nodes().entrySet()) {
            var status = node.getValue();
            if (node.getKey().equals(step.self()) || !status.isMember()) {
                continue;
            }
            boolean isBusy = !isIdle(
                    new HeldResources(cluster, node.getKey(), status.incarnation(), Set.of()));
            boolean isStopping = isBusy && status.presence() == Presence.LEAVING;
            carries |= isStopping || (isBusy && awaitsStragglers);
            if (voters.contains(node.getKey()) && (isStopping || status.presence() == Presence.MEMBER)) {
                staying++;
            }
        }
        return carries && staying <= voters.size() / 2;
    }

    /**
     * The nodes that this node's exit leaves without quorum must first have their longer terms, and be free
     * of the witness.
     */
    static boolean awaitsTerms(NodeStep step) {
        return (Graces.isQuorumGivenUp(step.cluster()) && !TermsChanges.awaited(step.cluster()).isEmpty())
                || !Witnesses.withdrawing(step.cluster(), step.now.wall()).isEmpty();
    }

    /** What an earlier incarnation left running is not among the holdings until it has been probed. */
    private static boolean isIdle(NodeStep step) {
        return step.state.actions().begun().isEmpty() && isIdle(step.state.holdings())
                && IsolationPhase.stoppable(step).entrySet().stream().noneMatch(
                        one -> one.getValue().isHeldOver()
                                && step.cluster().definition(one.getKey()).isPresent());
    }

    private static boolean isIdle(HeldResources held) {
        var progress = held.cluster().progress();
        return Stream.concat(held.here().stream(), held.arriving()).allMatch(held::isLeftAlone)
                && progress.transition().actions().stream().noneMatch(action -> !progress.hasEnded(action)
                        && action.work().isFor(held.node(), held.incarnation()));
    }
}
