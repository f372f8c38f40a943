package org.quorate.policy.ordering;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.policy.cluster.GraphAction;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Ordering;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.Relation;
import org.quorate.policy.cluster.Relations;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.Task;

/**
 * Makes actions that wait for a resource wait for its probes too. Until the probes finish, resources ordered
 * after its start are not restarted, and actions ordered after its stop do not run.
 */
final class ProbeOrderings {

    private final Cluster cluster;
    private final Map<ScheduledResource, List<GraphAction>> probes = new HashMap<>();

    private ProbeOrderings(Cluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Call this after orderings have become links, and before propagation.
     *
     * @param all all orderings, including those implied for migrations
     */
    static void add(Cluster cluster, List<Ordering> all) {
        var orderings = new ProbeOrderings(cluster);
        for (var resource : cluster.primitives()) {
            var restarts = new HashMap<GraphAction, List<GraphAction>>();
            orderings.probes(resource).forEach(probe -> orderings.addAfter(probe, restarts));
        }
        all.forEach(orderings::addAfterStop);
    }

    private List<GraphAction> probes(ScheduledResource resource) {
        return probes.computeIfAbsent(resource, one -> actions(one, Task.MONITOR));
    }

    /** The non-recurring actions of that task, the oldest first. */
    private static List<GraphAction> actions(ScheduledResource resource, String task) {
        var done = resource.schedule().actions(task);
        if (done.isEmpty()) {
            return List.of();
        }
        var key = resource.key(task);
        var found = new ArrayList<GraphAction>(done.size());
        for (var i = done.size() - 1; i >= 0; i--) {
            if (done.get(i).key().equals(key)) {
                found.add(done.get(i));
            }
        }
        return List.copyOf(found);
    }

    /** @param restarts a cache of the stops that wait, shared by the probes of one resource */
    private void addAfter(GraphAction probe, Map<GraphAction, List<GraphAction>> restarts) {
        // Links that this loop adds are appended, and it does not visit them.
        var thens = probe.thens();
        for (int i = 0, size = thens.size(); i < size; i++) {
            var link = thens.get(i);
            addBlockedStarts(probe, link);
            var stops = restarts.get(link.then());
            if (stops == null) {
                stops = new ArrayList<>();
                findRestarts(probe, link.then(), new HashSet<>(), stops);
                restarts.put(link.then(), stops);
            }
            for (var stop : stops) {
                cluster.actions().order(probe, stop, EnumSet.of(Relation.ORDERED));
            }
        }
    }

    /** An unrunnable probe blocks the start of further clone instances. Active instances are not affected. */
    private void addBlockedStarts(GraphAction probe, GraphAction.Link link) {
        var clone = link.then().resource().orElse(null);
        if (!(clone instanceof Clone) || probe.is(GraphAction.Flag.RUNNABLE) || !isStart(link.then())
                || link.has(Relation.UNRUNNABLE_FIRST_BLOCKS) || !isIn(probe, clone)) {
            return;
        }
        for (var next : List.copyOf(link.then().thens())) {
            var start = next.then();
            if (isStart(start) && isIn(start, clone)
                    && start.resource().filter(instance -> instance.active().isEmpty()).isPresent()) {
                cluster.actions().order(probe, start,
                        EnumSet.of(Relation.ORDERED, Relation.UNRUNNABLE_FIRST_BLOCKS));
            }
        }
    }

    private static boolean isStart(GraphAction action) {
        return action.task().equals(Task.START);
    }

    private static boolean isIn(GraphAction action, ScheduledResource top) {
        return action.resource().filter(resource -> resource.top() == top).isPresent();
    }

    /**
     * Finds the stops of the restarts that a start would force. They wait until the probe shows whether it
     * starts.
     */
    private static void findRestarts(GraphAction probe, GraphAction after, Set<GraphAction> seen,
            List<GraphAction> stops) {
        if (!seen.add(after)) {
            return;
        }
        var resource = after.resource().orElse(null);
        if (resource instanceof Primitive && probe.resource().orElse(null) != resource) {
            actions(resource, Task.STOP).stream().filter(stop -> !stop.is(GraphAction.Flag.PSEUDO))
                    .forEach(stops::add);
        }
        var partner = partner(probe, resource);
        for (var link : after.thens()) {
            if (link.has(Relation.FIRST_IMPLIES_THEN)
                    || isMember(probe, resource, link.then(), partner)) {
                findRestarts(probe, link.then(), seen, stops);
            }
        }
    }

    /** In an interleaved clone only the instance on the probed resource's node matters. */
    private static @Nullable ScheduledResource partner(GraphAction probe, @Nullable ScheduledResource after) {
        if (!(after instanceof Clone clone) || !clone.isInterleaved()) {
            return null;
        }
        return probe.resource()
                .flatMap(one -> InterleavedInstances.compatible(one, clone, InterleavedInstances.When.NEXT))
                .orElse(null);
    }

    /** Whether {@code next} is an action of a member of the group or clone. */
    private static boolean isMember(GraphAction probe, @Nullable ScheduledResource container,
            GraphAction next,
            @Nullable ScheduledResource partner) {
        var member = next.resource().orElse(null);
        if (container == null || container instanceof Primitive || member == null
                || member instanceof Clone || container != member.parent().orElse(null)
                || probe.resource().flatMap(ScheduledResource::parent).orElse(null) == container) {
            return false;
        }
        return !(container instanceof Clone clone) || !clone.isInterleaved() || partner == member;
    }

    /** An action ordered after a resource's stop waits for the probes that may find the resource running. */
    private void addAfterStop(Ordering ordering) {
        var first = ordering.first().resource();
        var then = ordering.then().resource();
        if (first == null || first == then || ordering.relations().isEmpty()
                || !ordering.first().key().endsWith("_" + Task.STOP + "_0") || isContainerStop(ordering)) {
            return;
        }
        var probes = probes(first);
        if (probes.isEmpty()) {
            return;
        }
        var thenAction = ordering.then().action();
        if (thenAction != null && thenAction.task().equals(Task.FENCE)) {
            // A node is unfenced before anything is probed there.
            return;
        }
        var waiting = thenAction != null
                ? List.of(thenAction)
                : then != null ? actions(then, ordering.then().task()) : List.<GraphAction>of();
        var relations = Relations.of(kept(ordering.relations()));
        for (var probe : probes) {
            waiting.forEach(action -> cluster.actions().order(probe, action, relations));
        }
    }

    /**
     * A contained resource is probed after its container restarts. The container's stop cannot wait for that.
     */
    private static boolean isContainerStop(Ordering ordering) {
        var first = ordering.first().resource();
        return first != null && first.container().isPresent()
                && first.container().get() == ordering.then().resource()
                && ordering.then().key().endsWith("_" + Task.STOP + "_0");
    }

    private static Set<Relation> kept(Set<Relation> relations) {
        if (relations.equals(Set.of(Relation.IF_REQUIRED_ON_SAME_NODE))
                || relations.equals(Set.of(Relation.IF_ON_SAME_NODE_OR_TARGET))) {
            return relations;
        }
        var kept = EnumSet.of(Relation.ORDERED);
        for (var condition : List.of(Relation.IF_FIRST_UNMIGRATABLE, Relation.IF_ON_SAME_NODE)) {
            if (relations.contains(condition)) {
                kept.add(condition);
            }
        }
        return kept;
    }
}
