package org.quorate.node.isolation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.QuorumLoss;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Claims;
import org.quorate.state.ClusterState;
import org.quorate.state.Work.Run;
import org.quorate.state.Work.Task;

/**
 * The resources that a node runs or may run, according to the log and to its own actions.
 *
 * @param started the resources that the node started or found running, which the log may not show yet
 */
public record HeldResources(ClusterState cluster, NodeName node, Incarnation incarnation,
        Set<ResourceId> started) {

    /** The resources that an isolation of that scope releases. */
    public SortedSet<ResourceId> in(IsolationScope scope) {
        return switch (scope) {
            case OWNED -> owned();
            case OWNED_BY_ANY_LIFE -> ownedByAnyLife();
            case EVERYTHING -> here();
        };
    }

    /**
     * The operations that release a resource, in order. A promoted instance is demoted. It is also stopped if
     * the scope is EVERYTHING or it is globally unique.
     */
    public List<Task> releasingTasks(ResourceId id, IsolationScope scope) {
        var tasks = new ArrayList<Task>();
        var isPromotable = Claims.isOfPromotion(cluster, id);
        boolean isHeldPromoted = isPromotable && (scope == IsolationScope.OWNED_BY_ANY_LIFE || isOwned(id));
        if (isHeldPromoted || isPromotedInstance(id)) {
            tasks.add(Task.DEMOTE);
        }
        if (!isPromotable || scope == IsolationScope.EVERYTHING) {
            tasks.add(Task.STOP);
        }
        return tasks;
    }

    public SortedSet<ResourceId> here() {
        var held = new TreeSet<ResourceId>();
        cluster.resources().forEach((id, status) -> {
            var known = status.nodes().get(node);
            if (known != null && mayRun(known.activity())) {
                held.add(id);
            }
        });
        held.addAll(started);
        held.addAll(arriving());
        return Collections.unmodifiableSortedSet(held);
    }

    /** The resources that may be migrating to this node. They can be active here before this node acts. */
    private SortedSet<ResourceId> arriving() {
        var arriving = new TreeSet<ResourceId>();
        var progress = cluster.progress();
        for (var action : progress.transition().actions()) {
            if (action.work() instanceof Run run && run.task() == Task.MIGRATE_FROM
                    && run.node().equals(node) && run.incarnation().equals(incarnation)
                    && !progress.hasEnded(action)) {
                arriving.add(run.resource());
            }
        }
        return arriving;
    }

    /** The at-most-one resources that the node owns. */
    private SortedSet<ResourceId> owned() {
        var held = new TreeSet<>(here());
        held.removeIf(id -> !isOwned(id));
        return Collections.unmodifiableSortedSet(held);
    }

    /** Like {@link #owned}, plus those that an earlier daemon may have left running. */
    private SortedSet<ResourceId> ownedByAnyLife() {
        var held = new TreeSet<>(here());
        held.addAll(unseen());
        held.removeIf(id -> !isOwned(id) && !mayHaveBeenOwned(id));
        return Collections.unmodifiableSortedSet(held);
    }

    /** The resources that this node has not probed. */
    private SortedSet<ResourceId> unseen() {
        var unseen = new TreeSet<ResourceId>();
        for (var primitive : cluster.configuration().instances()) {
            if (cluster.resource(primitive.id()).on(node)
                    .activity() instanceof Activity.Unknown) {
                unseen.add(primitive.id());
            }
        }
        return Collections.unmodifiableSortedSet(unseen);
    }

    /** Whether the node holds a resource that it must release when its lease ends (no-quorum-policy). */
    public boolean endsWithTheLease() {
        if (QuorumLoss.of(cluster.configuration()).isKeeping()) {
            return false;
        }
        if (started.stream().anyMatch(id -> isOwned(id))
                || arriving().stream().anyMatch(id -> isOwned(id))) {
            return true;
        }
        for (var entry : cluster.resources().entrySet()) {
            if (mayRun(entry.getValue().on(node).activity())
                    && isOwned(entry.getKey())) {
                return true;
            }
        }
        return false;
    }

    /** Whether a resource that runs here must not run, or be promoted, anywhere else. */
    public boolean isOwned(ResourceId id) {
        return Claims.isExclusive(cluster, id)
                && (!Claims.isOfPromotion(cluster, id) || mayBePromoted(id));
    }

    /** The log names this node an owner before it begins to promote. */
    private boolean mayBePromoted(ResourceId id) {
        var status = cluster.resource(id);
        return roleOf(status.on(node).activity()) == Role.PROMOTED
                || status.owners().stream().anyMatch(owner -> owner.is(node, incarnation));
    }

    /** Whether any incarnation of this node may have this globally unique instance promoted. */
    private boolean isPromotedInstance(ResourceId id) {
        var status = cluster.resource(id);
        return id.isInstance() && status.owners().stream().anyMatch(
                owner -> owner.node().equals(node) && owner.promotion().isPresent());
    }

    private boolean mayHaveBeenOwned(ResourceId id) {
        return Claims.isExclusive(cluster, id) && cluster.resource(id).owners().stream()
                .anyMatch(owner -> owner.node().equals(node));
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

    private static boolean mayRun(Activity activity) {
        return switch (activity) {
            case Activity.Active _,Activity.Failing _,Activity.StopFailed _ -> true;
            case Activity.Unknown _,Activity.Inactive _ -> false;
        };
    }
}
