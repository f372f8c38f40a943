package org.quorate.decision.rehearsal;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.decision.rehearsal.Timeline.Timed;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.text.Durations;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Owners;
import org.quorate.state.work.Work;

/**
 * What becomes of a service: of a resource, group or clone that serves now.
 *
 * @param nodes where it serves afterwards; empty if it stays down
 * @param back when it serves again; empty if it is never interrupted, or stays down
 * @param why what keeps it down, or gives it two owners although it has data; else empty
 */
public record Fate(ResourceId service, List<NodeName> nodes, Optional<Back> back, String why) {

    /**
     * The end of an interruption, counted from the event.
     *
     * @param taken when its first operation ends where it then serves, which is when an address is announced
     * @param fenced when the fencing that comes first begins; empty if there is none
     * @param lacksFencing whether that device has never been timed, so that its time must be added
     * @param sooner by how much it may come sooner. A service can answer long before its last agent returns
     * @param later by how much it may come later, if all that runs until then takes twice as long as before
     */
    public record Back(Duration after, Duration taken, Optional<Duration> fenced, boolean lacksFencing,
            Duration sooner, Duration later) {}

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
        var last = rising.stream().max(Comparator.comparing(Timed::ends));
        return last.filter(_ -> touched.containsAll(places)).map(end -> {
            var first = own.getFirst().begins();
            var fencings = timeline.stream()
                    .filter(timed -> timed.work() instanceof Work.Fence && timed.ends().compareTo(first) <= 0)
                    .toList();
            // The event can fall anywhere between two heartbeats.
            var period = Owners.timings(configuration).heartbeatPeriod();
            return new Back(end.ends(), rising.getFirst().ends(),
                    fencings.stream().map(Timed::begins).findFirst(),
                    fencings.stream().anyMatch(timed -> !timed.isKnown()), period.plus(end.length()),
                    period.plus(busyUntil(end.ends(), timeline)));
        });
    }

    /** For how long before that time at least one action runs. */
    private static Duration busyUntil(Duration end, List<Timed> timeline) {
        var busy = Duration.ZERO;
        var reached = Duration.ZERO;
        for (var timed : timeline.stream().sorted(Comparator.comparing(Timed::begins)).toList()) {
            if (timed.ends().compareTo(reached) > 0 && timed.ends().compareTo(end) <= 0) {
                busy = busy.plus(timed.ends().minus(Durations.longer(reached, timed.begins())));
                reached = timed.ends();
            }
        }
        return busy;
    }
}
