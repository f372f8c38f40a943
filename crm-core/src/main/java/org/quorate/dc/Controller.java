package org.quorate.dc;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.quorate.dc.DcState.Considered;
import org.quorate.dc.DcState.Office;
import org.quorate.decision.Scheduler;
import org.quorate.membership.Leadership;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Request;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.transition.Readiness;

/**
 * The designated controller (DC). It runs on every node, but acts only on the leader of the log. It declares
 * nodes lost, computes transitions and proposes them. All its knowledge is in the log, so the next DC
 * continues where this one stopped.
 */
public final class Controller {

    /** Leadership is not handed over more often than this. */
    static final Duration TRANSFER_PAUSE = Duration.ofSeconds(10);

    /** How long the cluster must be idle before leadership moves away from a busy node. */
    static final Duration QUIET = Duration.ofMillis(500);

    /** A new DC stays this long: a cluster that has just found one needs no second election at once. */
    static final Duration SETTLING = Duration.ofSeconds(2);
    /** The delay before a failed proposal is retried, if nothing else has happened. */
    static final Duration RETRY = Duration.ofMillis(100);

    /**
     * The pause before a timer may trigger the next decision, as a multiple of the last decision's duration.
     */
    private static final int REST = 2;

    private Controller() {}

    /** The new state and the effects of an event. */
    public record Step(DcState state, List<DcEffect> effects) {

        public Step {
            effects = List.copyOf(effects);
        }
    }

    public static Step step(DcState state, DcEvent event, Instant now) {
        return switch (event) {
            case DcEvent.Applied(var cluster) -> decided(applied(state, cluster, now), now);
            case DcEvent.LeadershipChanged(var leadership) -> leadershipChanged(state, leadership, now);
            case DcEvent.Barred(var nodes) -> new Step(state.barring(nodes), List.of());
            case DcEvent.NodeSilent silent -> nodeSilent(state, silent, now);
            case DcEvent.ProposalEnded ended -> proposalEnded(state, ended, now);
            case DcEvent.Woken _ -> decided(state, now);
        };
    }

    /** A changed node attribute does not invalidate a transition, but needs a new decision. */
    private static DcState applied(DcState state, ClusterState cluster, Instant now) {
        var after = state.withCluster(cluster);
        return Attributes.areSame(state.cluster(), cluster) ? after : after.decided(after.considered(), now);
    }

    /**
     * Delays the next timed decision until {@link #REST} times {@code took} after {@code now}. Otherwise the
     * DC of a big cluster or on a busy machine would decide without a pause. Each time it would write all
     * actions in flight to the log.
     */
    public static Step paced(Step step, Duration took, Instant now) {
        var soonest = now.plus(took.multipliedBy(REST));
        if (!step.state().nextLook().isBefore(soonest)) {
            return step;
        }
        return new Step(step.state().decided(step.state().considered(), soonest),
                step.effects().stream().map(effect -> effect instanceof DcEffect.WakeAt(var when)
                        && when.isBefore(soonest) ? new DcEffect.WakeAt(soonest) : effect).toList());
    }

    /**
     * Carries the controller over a step of the wall clock. Its waits keep their length. The next event makes
     * it decide again, because date rules may now have other results.
     *
     * @param cluster the newest state, with the times of the clock as it is now
     */
    public static DcState afterClockStep(DcState state, Duration by, ClusterState cluster) {
        var notBefore = state.transfers().notBefore();
        return state.withCluster(cluster).decided(state.considered(), Instant.MIN)
                .stayingUntil(notBefore.equals(Instant.MIN) ? notBefore : notBefore.plus(by));
    }

    /**
     * The log ends a move by comparing its stored end with the time of an adoption, although two clocks made
     * them. So a proposal gets the nearest time at which the log ends just the moves that are really over.
     *
     * @param stored the state that was decided on, with the times that the log has
     */
    public static Step withStoredMoves(Step step, ClusterState stored) {
        return new Step(step.state(), step.effects().stream()
                .map(effect -> effect instanceof DcEffect.Propose(var number, Command.AdoptTransition adopt)
                        ? new DcEffect.Propose(number, new Command.AdoptTransition(adopt.transition(),
                                adoptionTime(step.state().cluster(), stored, adopt.at())))
                        : effect)
                .toList());
    }

    private static Instant adoptionTime(ClusterState dated, ClusterState stored, Instant now) {
        var earliest = now;
        var latest = Instant.MAX;
        for (var resource : stored.resources().entrySet()) {
            for (var request : resource.getValue().requests()) {
                if (!(request instanceof Request.Move move)) {
                    continue;
                }
                if (dated.resource(resource.getKey()).requests().stream()
                        .anyMatch(same -> same instanceof Request.Move(_, var asked, var until)
                                && asked == move.asked() && now.isBefore(until))) {
                    latest = Collections.min(List.of(latest, move.until().minusNanos(1)));
                } else {
                    earliest = Collections.max(List.of(earliest, move.until()));
                }
            }
        }
        return Collections.min(List.of(earliest, latest));
    }

    private static Step leadershipChanged(DcState state, Leadership leadership, Instant now) {
        var office = leadership instanceof Leadership.Leads ? Office.IN : Office.OUT;
        if (office == state.office()) {
            return new Step(state, List.of());
        }
        var changed = state.withOffice(office);
        if (office == Office.OUT) {
            return new Step(changed, List.of());
        }
        var settled = now.plus(SETTLING);
        var step = decided(
                settled.isAfter(state.transfers().notBefore()) ? changed.stayingUntil(settled) : changed,
                now);
        var effects = new ArrayList<DcEffect>(List.of(new DcEffect.Say("dc node=" + state.self())));
        effects.addAll(step.effects());
        return new Step(step.state(), effects);
    }

    /**
     * Whether the node's daemon is in a planned restart. A silent node is reported repeatedly, so one report
     * can be ignored. The silence decides, because the wall clocks of two nodes may differ.
     */
    private static boolean isExpectedBack(NodeStatus node, Duration silence) {
        return node.presence() == NodeStatus.Presence.RESTARTING
                && silence.compareTo(Command.NodeRestarting.WINDOW) < 0;
    }

    private static Step nodeSilent(DcState state, DcEvent.NodeSilent silent, Instant now) {
        var known = state.cluster().nodes().get(silent.node());
        if (state.office() == Office.OUT || known == null || !known.isMember()
                || !known.incarnation().equals(silent.incarnation())
                || isExpectedBack(known, silent.lasted())) {
            return new Step(state, List.of());
        }
        var number = state.lastNumber() + 1;
        var lost = new Command.NodeLost(silent.node(), silent.incarnation(), silent.why(), now);
        return new Step(state.numbered(number), List.of(new DcEffect.Propose(number, lost),
                new DcEffect.Say("lost node=" + silent.node() + " why=\"" + silent.why() + "\"")));
    }

    /**
     * Decides again after a proposal has ended. If it failed and the state is unchanged, it waits a moment
     * first.
     */
    private static Step proposalEnded(DcState state, DcEvent.ProposalEnded ended, Instant now) {
        if (!state.open().contains(ended.proposal())) {
            return new Step(state, List.of());
        }
        var answered = state.answered(ended.proposal());
        return switch (ended.answer()) {
            case TOOK_EFFECT -> decided(answered, now);
            case CAME_TO_NOTHING -> proposalFailed(answered, now);
        };
    }

    private static Step proposalFailed(DcState state, Instant now) {
        var considered = state.considered();
        if (state.cluster().position().relevant() > considered.index()
                || !considered.hasProgressOf(state.cluster())) {
            return decided(state.decided(Considered.NOTHING, now), now);
        }
        return new Step(state.decided(considered, now.plus(RETRY)),
                List.of(new DcEffect.WakeAt(now.plus(RETRY))));
    }

    private static Step decided(DcState state, Instant now) {
        if (state.office() == Office.OUT || !state.open().isEmpty() || !mayHaveChanged(state, now)) {
            return new Step(state, List.of());
        }
        var cluster = state.cluster();
        if (FeatureLevel.isDue(cluster)) {
            var number = state.lastNumber() + 1;
            return new Step(state.proposed(number),
                    List.of(new DcEffect.Propose(number, new Command.RaiseLevel(FeatureLevel.NEWEST, now))));
        }
        if (!FeatureLevel.allowsActions(cluster)) {
            return new Step(state, List.of());
        }
        var decision = Scheduler.schedule(cluster, now);
        var considered = state.decided(Considered.of(cluster), notSoonerThan(now, decision.nextLook()));
        var number = state.lastNumber() + 1;
        if (!decision.isNeeded(cluster)) {
            return FailureExpiry.next(cluster, decision, now).map(
                    erasure -> new Step(considered.proposed(number),
                            List.of(new DcEffect.Propose(number, erasure))))
                    .orElseGet(() -> whenIdle(considered, now));
        }
        var transition = decision.transition();
        var effects = new ArrayList<DcEffect>(
                List.of(new DcEffect.Propose(number, new Command.AdoptTransition(transition, now)),
                        new DcEffect.Say("transition id=" + transition.id() + " actions="
                                + transition.actions().size() + " based-on=" + transition.basedOn())));
        if (!considered.nextLook().equals(Instant.MAX)) {
            effects.add(new DcEffect.WakeAt(considered.nextLook()));
        }
        return new Step(considered.proposed(number), effects);
    }

    /** A timer triggers a decision at most once per {@link #RETRY}. */
    private static Instant notSoonerThan(Instant now, Instant wanted) {
        var soonest = now.plus(RETRY);
        return wanted.isBefore(soonest) ? soonest : wanted;
    }

    /**
     * Whether a new decision is needed. An expected result needs none, because the adopted transition covers
     * what follows. A completed transition needs one. An entry without effect, such as a refused proposal,
     * needs none: each such decision could cause another such entry.
     */
    private static boolean mayHaveChanged(DcState state, Instant now) {
        return !now.isBefore(state.nextLook())
                || state.cluster().position().relevant() > state.considered().index()
                || (!state.considered().hasProgressOf(state.cluster())
                        && Readiness.isComplete(state.cluster().progress()))
                || isAwaitingTransfer(state);
    }

    private static boolean isAwaitingTransfer(DcState state) {
        return Readiness.isComplete(state.cluster().progress())
                && DcPlacement.better(state).isPresent();
    }

    /**
     * No transition is needed. If the DC's node runs services and another node is free, leadership moves
     * there.
     */
    private static Step whenIdle(DcState state, Instant now) {
        var effects = new ArrayList<DcEffect>();
        var wake = state.nextLook();
        var better = Readiness.isComplete(state.cluster().progress())
                ? DcPlacement.better(state)
                : java.util.Optional.<org.quorate.membership.NodeName>empty();
        var after = state;
        if (better.isPresent()) {
            var due = DcPlacement.due(state);
            if (now.isBefore(due)) {
                wake = due.isBefore(wake) ? due : wake;
            } else {
                after = state.stayingUntil(now.plus(TRANSFER_PAUSE));
                effects.add(new DcEffect.TransferLeadership(better.get()));
                effects.add(
                        new DcEffect.Say("dc moves to node=" + better.get() + ", away from the services"));
                var again = now.plus(TRANSFER_PAUSE);
                wake = again.isBefore(wake) ? again : wake;
            }
        }
        if (!wake.equals(Instant.MAX)) {
            effects.add(new DcEffect.WakeAt(wake));
        }
        return new Step(after, effects);
    }
}
