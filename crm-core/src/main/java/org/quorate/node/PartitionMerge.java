package org.quorate.node;

import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.HoldOutcome;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus;
import org.quorate.state.PossibleOwner;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Owners;
import org.quorate.state.ownership.Stopgaps;
import org.quorate.state.work.Work;

/**
 * Sorts out the at-least-one resources of two nodes that may both have served without a majority. The log
 * keeps the instance that is reported first, and until a node has rejoined it believes that node's old
 * reports.
 */
final class PartitionMerge {

    /** How long the first node to rejoin waits for the other. */
    private static final Duration PATIENCE = Duration.ofMillis(1500);
    /** A node that has joined this shortly before has no old reports. A join can be 4 s on its way. */
    private static final Duration TOGETHER = Duration.ofSeconds(5);

    /**
     * How much longer the data of an unfenced pair waits for its former owner to begin a probe. The log would
     * take an earlier report for a second owner, and restart the data.
     */
    private static final Duration REPORTING = Duration.ofSeconds(8);

    private PartitionMerge() {}

    /** Whether a probe waits for the other node to rejoin, or to report what it had before. */
    static boolean holdsBack(NodeStep step, ResourceId id) {
        var cluster = step.cluster();
        var own = cluster.nodes().get(step.self());
        if (own == null || !Stopgaps.isAtLeastOne(cluster.configuration(), id)
                || Stopgaps.dataNodes(cluster).size() != 2) {
            return false;
        }
        var status = cluster.resource(id);
        Predicate<NodeName> owns = node -> status.owners().stream()
                .anyMatch(owner -> owner.node().equals(node));
        var waited = Duration.ofNanos(step.now.bootNanos() - step.state.clocks().joinedAt());
        boolean isData = Claims.isExclusive(cluster, id);
        var patience = isData
                ? PATIENCE.plus(Owners.timings(cluster.configuration()).failureDetection())
                : PATIENCE;
        if (waited.compareTo(patience) < 0
                && others(step).anyMatch(other -> hasOldReports(other.getValue(), own))) {
            return true;
        }
        boolean mayYetReport = isData && waited.compareTo(patience.plus(REPORTING)) < 0
                && status.owners().stream().anyMatch(PossibleOwner::isLost);
        return !owns.test(step.self()) && (mayYetReport || others(step).map(Map.Entry::getKey)
                .anyMatch(other -> owns.test(other) && isBeingProbed(step, id, other)));
    }

    private static boolean hasOldReports(NodeStatus other, NodeStatus own) {
        return other.changedAt() < own.changedAt() && other.since().plus(TOGETHER).isBefore(own.since());
    }

    private static boolean isBeingProbed(NodeStep step, ResourceId id, NodeName node) {
        var progress = step.cluster().progress();
        return progress.transition().with(id).stream()
                .anyMatch(action -> action.work() instanceof Work.Run run
                        && run.isProbe() && run.node().equals(node) && action.after().isEmpty()
                        && !progress.hasEnded(action));
    }

    private static Stream<Map.Entry<NodeName, NodeStatus>> others(NodeStep step) {
        return step.cluster().nodes().entrySet().stream().filter(node -> !node.getKey().equals(step.self())
                && node.getValue().presence() == NodeStatus.Presence.MEMBER
                && node.getValue().traits().kind() == NodeStatus.Kind.NODE);
    }

    /**
     * Announces what runs here once another node is known not to have it. Neighbours may point to that one.
     * A lost node that returns is about to stop its instance, so its clients are called over before that.
     * No node announces what the log has given away, nor does a new daemon that is still reading the log.
     */
    static void announce(NodeStep step, ClusterState before) {
        var after = step.cluster();
        var own = after.nodes().get(step.self());
        if (own == null || !own.isMember() || !own.life().equals(step.state.self().life())) {
            return;
        }
        step.holds().all().forEach((id, hold) -> {
            boolean runsWithoutLease = hold.guard() == Guard.KEEP && hold.stage() == Hold.Stage.RUNNING;
            if (runsWithoutLease
                    && others(step).anyMatch(other -> mayHaveDrawnClients(before, after, id, other))
                    && Stopgaps.isAtLeastOne(after.configuration(), id)
                    && HoldOutcome.givenAway(step.state.holdings(), id, hold).isEmpty()) {
                step.add(new NodeEffect.Announce(id));
            }
        });
    }

    /** Whether the last entries tell that this member may have had the resource, and gives it up. */
    private static boolean mayHaveDrawnClients(ClusterState before, ClusterState after, ResourceId id,
            Map.Entry<NodeName, NodeStatus> member) {
        var node = member.getKey();
        boolean hasJustReturned = wasLost(before, node);
        boolean hasJustStopped = isStopped(after, id, node) && !isStopped(before, id, node);
        boolean mayHaveServedUnseen = isStopped(after, id, node) && hasRejoined(before, member);
        return hasJustReturned || hasJustStopped || mayHaveServedUnseen;
    }

    private static boolean isStopped(ClusterState state, ResourceId id, NodeName node) {
        return state.resource(id).on(node).activity() instanceof Activity.Inactive;
    }

    private static boolean wasLost(ClusterState before, NodeName node) {
        var known = before.nodes().get(node);
        return known != null && known.presence() == NodeStatus.Presence.LOST;
    }

    private static boolean hasRejoined(ClusterState before, Map.Entry<NodeName, NodeStatus> node) {
        var known = before.nodes().get(node.getKey());
        return known == null || !known.incarnation().equals(node.getValue().incarnation());
    }
}
