package org.quorate.policy.placement;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.placement.AssignmentRecorder.OnFailure;
import org.quorate.policy.placement.NodeOrder.Strategy;

/**
 * Assigns resources one by one, each after those it depends on. It holds the state that all kinds of
 * resources share.
 */
final class Assigner {

    private final Cluster cluster;
    private final Strategy strategy;
    private final NodeOrder nodeOrder;
    private final ColocationLists colocations;
    private final ColocatedPreferences colocatedScores;
    private final FailureThresholds thresholds;
    private final Map<ScheduledResource, Integer> ranks = new HashMap<>();
    private final PrimitiveAssignment primitives;
    private final CloneAssignment clones;
    private final BundleAssignment bundles;

    Assigner(Cluster cluster) {
        this.cluster = cluster;
        strategy = Strategy.of(cluster.options());
        nodeOrder = new NodeOrder(strategy);
        colocations = new ColocationLists(cluster);
        colocatedScores = new ColocatedPreferences(colocations);
        thresholds = new FailureThresholds(cluster);
        primitives = new PrimitiveAssignment(this);
        clones = new CloneAssignment(this);
        bundles = new BundleAssignment(this);
    }

    Cluster cluster() {
        return cluster;
    }

    Strategy strategy() {
        return strategy;
    }

    NodeOrder nodeOrder() {
        return nodeOrder;
    }

    ColocationLists colocations() {
        return colocations;
    }

    ColocatedPreferences colocatedScores() {
        return colocatedScores;
    }

    FailureThresholds thresholds() {
        return thresholds;
    }

    /** The sort key of an instance: its priority, adjusted by its promotion score. */
    int rank(ScheduledResource resource) {
        return ranks.getOrDefault(resource, resource.priority());
    }

    void rank(ScheduledResource resource, int changed) {
        ranks.put(resource, changed);
    }

    /**
     * Assigns a resource. It takes the preferred node if that is among the best.
     *
     * @return the node of a primitive or of a group's first member; else empty
     */
    Optional<Node> assign(ScheduledResource resource, @Nullable Node preferred, OnFailure onFailure) {
        return switch (resource) {
            case Primitive primitive -> primitives.assign(primitive, preferred, onFailure);
            case Group group -> assignGroup(group, preferred, onFailure);
            case Clone clone -> {
                clones.assign(clone, preferred);
                yield Optional.empty();
            }
            case Bundle bundle -> {
                bundles.assign(bundle, preferred, onFailure);
                yield Optional.empty();
            }
        };
    }

    private Optional<Node> assignGroup(Group group, @Nullable Node preferred, OnFailure onFailure) {
        if (group.placement().isAssigned() || group.placement().isBeingAssigned()
                || group.children().isEmpty()) {
            return Optional.empty();
        }
        group.placement().markBeingAssigned();
        var first = group.children().getFirst();
        group.status().role(first.status().role());
        Optional<Node> node = Optional.empty();
        for (var member : group.children()) {
            var assigned = assign(member, preferred, onFailure);
            node = node.isPresent() ? node : assigned;
        }
        if (first.placement().isNextRoleKnown()) {
            group.placement().nextRole(first.placement().nextRole());
        }
        group.placement().clearBeingAssigned();
        group.placement().markAssigned();
        return group.isColocated() ? node : Optional.empty();
    }
}
