package org.quorate.state.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.WitnessAgents;
import org.quorate.model.text.Durations;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Applied;
import org.quorate.state.Boot;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.Outcome;
import org.quorate.state.RuleChange;
import org.quorate.state.WitnessStanding;
import org.quorate.state.work.Work;

/** Which nodes have submitted to the witness, and which may (docs/design/witness.md). */
public final class Witnesses {

    private Witnesses() {}

    public static WitnessStanding standing(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        return status == null ? WitnessStanding.NONE : status.traits().witness();
    }

    /** Whether a node has ever reported. */
    public static boolean areInUse(ClusterState state) {
        return state.nodes().values().stream().anyMatch(node -> node.traits().witness().number() > 0);
    }

    /** Why the node could not submit to any witness; empty if it could. */
    public static Optional<String> obstacle(ClusterState state, NodeName node) {
        var status = state.nodes().get(node);
        if (status == null) {
            return Optional.of(node + " has never joined");
        }
        if (!status.traits().resetTakes().isPositive()) {
            return Optional.of(node + " has no watchdog; set 'watchdog = auto' in its "
                    + "quorated.conf, and type there: crm cluster restart");
        }
        if (!status.traits().boot().isKnown()) {
            return Optional.of(node + " cannot tell its boots apart; give it an /etc/machine-id");
        }
        return RuleChange.WITNESS.isInForce(state) && RuleChange.GRACES.isInForce(state)
                ? Optional.empty()
                : Optional.of("a witness needs an upgrade of " + FeatureLevel.awaited(state));
    }

    /**
     * Whether a poison pill would prove that nothing runs on the node. A live migration can also reach its
     * next boot, which no poison pill binds.
     */
    public static boolean canFence(ClusterState state, NodeName node) {
        return standing(state, node).hasSubmitted()
                && state.resources().values().stream().flatMap(status -> status.owners().stream())
                        .noneMatch(owner -> owner.node().equals(node) && owner.isArriving());
    }

    /** Whether the node withdraws, because its reset could only do harm. */
    public static boolean isExcused(ClusterState state, NodeName node, Instant now) {
        var status = state.nodes().get(node);
        if (status == null || Maintenance.shields(state, node, now) || !hasSuccessor(state, node)) {
            return true;
        }
        return status.presence() == Presence.LEAVING
                && !(status.traits().witness().hasSubmitted() && isBusy(state, node, now));
    }

    /**
     * The members that have yet to withdraw. One that is left without quorum before that would be reset when
     * its daemon ends.
     */
    public static List<NodeName> withdrawing(ClusterState state, Instant now) {
        return state.nodes().entrySet().stream()
                .filter(node -> node.getValue().isMember()
                        && node.getValue().traits().witness().hasSubmitted())
                .map(Map.Entry::getKey).filter(node -> isExcused(state, node, now)).toList();
    }

    private static boolean hasSuccessor(ClusterState state, NodeName node) {
        return Pairs.peer(state, node).map(peer -> state.voters().allow(peer) && Pairs.isIn(state, peer))
                .orElseGet(() -> !Graces.isQuorumGivenUp(state));
    }

    private static boolean isBusy(ClusterState state, NodeName node, Instant now) {
        var attributes = new EffectiveAttributes(state.configuration(), now);
        return state.configuration().instances().stream()
                .anyMatch(one -> state.resource(one.id()).on(node).activity().mayRun()
                        && !Maintenance.leavesAlone(state, attributes.options(one), node));
    }

    /** Only a member reports, so the terms of a lost node stay as its fencer has read them. */
    public static Applied reported(ClusterState state, Command.WitnessReported report) {
        var node = state.nodes().get(report.node());
        if (node == null || !node.isMember() || !node.incarnation().equals(report.incarnation())
                || report.standing().number() != node.traits().witness().number() + 1) {
            return Applied.duplicate(state);
        }
        return Applied.relevant(prolonged(state.with(report.node(), node.with(report.standing()))));
    }

    /** Whether a planned restart keeps the node from renewing its lease. */
    public static boolean awaitsRestart(ClusterState state, NodeName node) {
        return Stream.concat(Stream.of(node), Pairs.peer(state, node).stream())
                .map(name -> state.nodes().get(name))
                .anyMatch(status -> status != null && status.presence() == Presence.RESTARTING);
    }

    /** Gives those members the window of a restart. */
    static ClusterState prolonged(ClusterState state) {
        var nodes = new TreeMap<>(state.nodes());
        nodes.replaceAll((name, status) -> status.isMember() && awaitsRestart(state, name)
                ? status.with(status.traits().witness().withWindow(Command.NodeRestarting.WINDOW))
                : status);
        return state.withNodes(nodes);
    }

    /** A submission outlasts incarnations and daemons, as the armed watchdog does. */
    static WitnessStanding afterJoin(ClusterState state, Command.NodeJoined joined) {
        var before = standing(state, joined.node());
        return isOfBoot(before, joined.traits().boot()) ? before : before.ended();
    }

    private static boolean isOfBoot(WitnessStanding standing, Boot boot) {
        return standing.terms().filter(terms -> terms.boot().equals(boot.id())).isPresent();
    }

    /**
     * Ends the leases of the nodes that the adopted transition fences by the witness. A member that cannot
     * read its poison pill would feed its watchdog on those.
     */
    public static ClusterState withTargetsLost(ClusterState before, Instant at) {
        var state = before;
        for (var fence : openFencings(before).toList()) {
            if (standing(state, fence.target()).hasSubmitted()
                    && WitnessAgents.isWitness(state.configuration(), fence.device())) {
                var lost = Presences.lost(state,
                        new Command.NodeLost(fence.target(), fence.incarnation(), "", at));
                if (lost.outcome() instanceof Outcome.Accepted) {
                    state = TermsChanges.reviewed(lost.state(), at)
                            .withPosition(state.position().madeRelevant());
                }
            }
        }
        return state;
    }

    /**
     * Whether that boot may not join, because it would void a poison pill. It holds for any device, because
     * the witness can be deleted while it fences.
     */
    public static boolean isBarred(ClusterState state, NodeName node, Boot boot) {
        return isOfBoot(standing(state, node), boot)
                && openFencings(state).anyMatch(fence -> fence.target().equals(node));
    }

    private static Stream<Work.Fence> openFencings(ClusterState state) {
        return state.progress().transition().actions().stream()
                .filter(action -> action.work() instanceof Work.Fence && !state.progress().hasEnded(action))
                .map(action -> (Work.Fence) action.work());
    }

    /**
     * How long a lease under the former voters can keep a machine alive. In a pair no third voter has given
     * one.
     */
    static Duration longestPatience(ClusterState state) {
        return state.voters().former().size() <= 1
                ? Duration.ZERO
                : state.nodes().values().stream().map(node -> node.traits().witness())
                        .flatMap(standing -> standing.terms()
                                .map(terms -> terms.afterLease(standing.window())).stream())
                        .reduce(Duration.ZERO, Durations::longer);
    }
}
