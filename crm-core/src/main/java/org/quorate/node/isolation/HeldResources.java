package org.quorate.node.isolation;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.node.isolation.Hold.Holding;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.Maintenance;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * The resources that a node runs or may run, according to the log and to its own actions.
 *
 * @param started the resources that the node started or found running, which the log may not show yet
 */
public record HeldResources(ClusterState cluster, NodeName node, Incarnation incarnation,
        Set<ResourceId> started) {

    /** They include those that may be migrating to this node, which can be active before it acts. */
    public SortedSet<ResourceId> here() {
        var held = new TreeSet<>(started);
        cluster.resources().forEach((id, status) -> {
            if (status.on(node).activity().mayRun()) {
                held.add(id);
            }
        });
        held.addAll(pending(Task.MIGRATE_FROM));
        return Collections.unmodifiableSortedSet(held);
    }

    /** The resources that a live migration may have brought, even if its migrate_from was dropped. */
    public Stream<ResourceId> arriving() {
        return cluster.resources().entrySet().stream()
                .filter(entry -> entry.getValue().owners().stream()
                        .anyMatch(owner -> owner.is(node, incarnation) && owner.isArriving()))
                .map(Map.Entry::getKey);
    }

    /** The resources with an unfinished action of that task for this incarnation. */
    SortedSet<ResourceId> pending(Task task) {
        return pending(run -> run.task() == task);
    }

    /** The same for any kind of action. */
    SortedSet<ResourceId> pending(Predicate<Run> isMeant) {
        var pending = new TreeSet<ResourceId>();
        var progress = cluster.progress();
        for (var action : progress.transition().on(node)) {
            if (action.work() instanceof Run run && isMeant.test(run)
                    && run.incarnation().equals(incarnation) && !progress.hasEnded(action)) {
                pending.add(run.resource());
            }
        }
        return pending;
    }

    /** What the log knows of the resource on this node. A refresh erases that. */
    Activity activity(ResourceId id) {
        return cluster.resource(id).on(node).activity();
    }

    boolean mayBeElsewhere(ResourceId id) {
        return OtherOwner.isAnyElsewhere(cluster, id, node);
    }

    /** What the node may have of a resource that runs here. */
    Holding holding(ResourceId id) {
        return switch (Claim.of(cluster.configuration(), id)) {
            case NOTHING -> Holding.INSTANCE;
            case PROMOTE -> mayBePromoted(id) ? Holding.PROMOTION : Holding.INSTANCE;
            case START -> isPromotedInstance(id) || isRemovedWhilePromoted(id)
                    ? Holding.PROMOTED_INSTANCE
                    : Holding.START;
        };
    }

    /** The log names this node an owner before it begins to promote. */
    private boolean mayBePromoted(ResourceId id) {
        var status = cluster.resource(id);
        return roleOf(status.on(node).activity()) == Role.PROMOTED || status.owners().stream()
                .anyMatch(owner -> owner.is(node, incarnation)
                        || (owner.node().equals(node) && started.contains(id)));
    }

    /** Whether any incarnation of this node may have this globally unique instance promoted. */
    private boolean isPromotedInstance(ResourceId id) {
        return id.isInstance() && cluster.resource(id).owners().stream()
                .anyMatch(owner -> owner.node().equals(node) && owner.promotion().isPresent());
    }

    private boolean isRemovedWhilePromoted(ResourceId id) {
        return cluster.configuration().primitive(id).isEmpty()
                && roleOf(cluster.resource(id).on(node).activity()) == Role.PROMOTED;
    }

    /** The highest role that a resource in this state may have. */
    private static Role roleOf(Activity activity) {
        return switch (activity) {
            case Activity.Active(var role) -> role;
            case Activity.Failing(var role, _) -> role;
            case Activity.StopFailed(var role) -> role;
            case Activity.Unknown _,Activity.Inactive _ -> Role.STOPPED;
        };
    }

    /** Whether the resource is unmanaged or in maintenance, so that even a shutdown leaves it running. */
    public boolean isLeftAlone(ResourceId id) {
        var attributes = new EffectiveAttributes(cluster.configuration(),
                cluster.progress().transition().computedAt());
        return cluster.configuration().primitive(id)
                .filter(primitive -> Maintenance.leavesAlone(cluster, attributes.options(primitive), node))
                .isPresent();
    }
}
