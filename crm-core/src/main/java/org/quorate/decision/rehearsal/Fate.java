package org.quorate.decision.rehearsal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.decision.rehearsal.Timeline.Timed;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Work;

/**
 * What becomes of a service: of a resource, group or clone that serves now.
 *
 * @param nodes where it serves afterwards; empty if it stays down
 * @param back when it serves again; empty if it is never interrupted, or stays down
 * @param why what keeps it down; else empty
 */
public record Fate(ResourceId service, List<NodeName> nodes, Optional<Back> back, String why) {

    /**
     * The end of an interruption, counted from the event.
     *
     * @param taken when its first operation ends where it then serves, which is when an address is announced
     * @param fenced when the fencing that comes first begins; empty if there is none
     * @param lacksFencing whether that device has never been timed, so that its time must be added
     */
    public record Back(Duration after, Duration taken, Optional<Duration> fenced, boolean lacksFencing) {}

    public boolean isDown() {
        return nodes.isEmpty();
    }

    /** The fates at the end of a rehearsal that began with that state. */
    static List<Fate> of(ClusterState before, Rehearsal rehearsal, List<Timed> timeline,
            Function<ResourceId, String> why) {
        var configuration = before.configuration();
        return configuration.primitives().stream().filter(one -> !one.isFenceDevice())
                .map(one -> configuration.topOf(one.id())).distinct()
                .filter(service -> !places(before, before, service).isEmpty()).map(service -> {
                    var places = places(before, rehearsal.state(), service);
                    return places.isEmpty()
                            ? new Fate(service, places, Optional.empty(), why.apply(service))
                            : new Fate(service, places, back(before, service, timeline, places), "");
                }).toList();
    }

    /** For the clients of one node. They wait for its instance of a clone, although the others serve on. */
    Fate seenAt(NodeName node, ClusterState before, List<Timed> timeline) {
        return back.isEmpty() && nodes.contains(node)
                ? new Fate(service, nodes, back(before, service, timeline, List.of(node)), why)
                : this;
    }

    /**
     * A group serves with those members that run now. One instance of a clone is enough, if it is promoted
     * where it can be.
     */
    private static List<NodeName> places(ClusterState before, ClusterState state, ResourceId service) {
        var primitives = before.configuration().primitivesOf(service).stream()
                .filter(id -> before.nodes().keySet().stream().anyMatch(node -> serves(before, id, node)))
                .collect(Collectors.groupingBy(ResourceId::resource));
        var all = primitives.keySet().stream().map(id -> state.nodes().keySet().stream()
                .filter(node -> before.configuration().primitivesOf(id).stream()
                        .anyMatch(instance -> serves(state, instance, node)))
                .toList()).toList();
        return all.stream().anyMatch(List::isEmpty)
                ? List.of()
                : all.stream().flatMap(List::stream).distinct().sorted().toList();
    }

    private static boolean serves(ClusterState state, ResourceId id, NodeName node) {
        var status = state.nodes().get(node);
        return status != null && status.isMember()
                && state.resource(id).on(node).activity() instanceof Activity.Active(var role)
                && role != Role.UNPROMOTED;
    }

    private static Optional<Back> back(ClusterState before, ResourceId service, List<Timed> timeline,
            List<NodeName> places) {
        var configuration = before.configuration();
        var own = timeline.stream().filter(timed -> timed.work() instanceof Work.Run run
                && configuration.topOf(run.resource()).equals(service)).toList();
        var touched = own.stream().map(timed -> timed.work().runsOn()).toList();
        var rising = own.stream()
                .filter(timed -> timed.work() instanceof Work.Run run && !run.bringsDown()
                        && places.contains(run.node()))
                .toList();
        var last = rising.stream().map(timed -> timed.takesEffect(configuration)).max(Duration::compareTo);
        return last.filter(_ -> touched.containsAll(places)).map(end -> {
            var first = own.getFirst().begins();
            var fencings = timeline.stream()
                    .filter(timed -> timed.work() instanceof Work.Fence && timed.ends().compareTo(first) <= 0)
                    .toList();
            return new Back(end, rising.getFirst().takesEffect(configuration),
                    fencings.stream().map(Timed::begins).findFirst(),
                    fencings.stream().anyMatch(timed -> !timed.isKnown()));
        });
    }
}
