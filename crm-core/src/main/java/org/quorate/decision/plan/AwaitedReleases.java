package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.ordering.Edge;
import org.quorate.decision.ordering.Followers;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Work.Run;

/**
 * A takeover in flight does not begin while its lost owner is back with the resource. So that node's stops
 * and demotions, its releases, must wait neither for the takeover nor for anything that follows it. They keep
 * their order among themselves.
 */
final class AwaitedReleases {

    private AwaitedReleases() {}

    /** @param edges all orderings of the plan; one that is added later could make a release wait again */
    static List<Edge> freed(ClusterState state, List<Draft> all, List<Edge> edges) {
        var freed = edges;
        for (var draft : all) {
            if (draft.isCarried() && draft.work() instanceof Run claim && !claim.isMigration()
                    && Claims.isExclusiveClaim(state, claim)) {
                for (var other : OtherOwner.of(state, claim)) {
                    var node = other.owner().node();
                    Predicate<Draft> isRelease = end -> releases(end, node, claim);
                    if (!other.owner().isLost() && !isOfClaim(other.resource(), node, claim)
                            && all.stream().filter(isRelease)
                                    .noneMatch(
                                            end -> end.isCarried() && end.id().compareTo(draft.id()) < 0)) {
                        freed = freed(draft, isRelease, freed);
                    }
                }
            }
        }
        return freed;
    }

    private static List<Edge> freed(Draft claim, Predicate<Draft> isRelease, List<Edge> edges) {
        var followers = new Followers(edges);
        var waiting = followers.reached(List.of(claim), isRelease.negate());
        Predicate<Edge> isCut = edge -> waiting.contains(edge.first()) && isRelease.test(edge.then())
                && !edge.then().isCarried();
        var cut = edges.stream().filter(isCut).toList();
        if (cut.isEmpty()) {
            return edges;
        }
        var kept = new ArrayList<>(edges.stream().filter(isCut.negate()).toList());
        for (var release : edges.stream().map(Edge::first).filter(isRelease).distinct().toList()) {
            var behind = followers.reached(List.of(release), isRelease.negate());
            cut.stream().filter(edge -> behind.contains(edge.first()) && edge.then() != release)
                    .forEach(edge -> kept.add(new Edge(release, edge.then(), edge.strength())));
        }
        return kept;
    }

    private static boolean releases(Draft draft, NodeName node, Run claim) {
        return draft.work() instanceof Run run && run.node().equals(node) && run.bringsDown()
                && !isOfClaim(run.resource(), node, claim);
    }

    /** What undoes the claim itself must follow it. Another instance on its node need not. */
    private static boolean isOfClaim(ResourceId resource, NodeName node, Run claim) {
        return resource.equals(claim.resource()) && node.equals(claim.node());
    }
}
