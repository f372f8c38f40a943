package org.quorate.policy.placement;

import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Colocation;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.state.work.Reason;

/**
 * Adds the implicit colocations: between group members, of a bundle's address with its container, and of a
 * contained resource with its container.
 */
final class InternalColocations {

    /** The score that draws a replica's connection to the node of its container. */
    private static final Score CONNECTION_NEARBY = new Score(10_000);

    private InternalColocations() {}

    static void add(Cluster cluster) {
        cluster.resources().forEach(InternalColocations::add);
    }

    private static void add(ScheduledResource resource) {
        switch (resource) {
            case Primitive primitive -> addPrimitive(primitive);
            case Group group -> addMembers(group);
            case Clone _ -> {
                // clone-node-max keeps the instances apart.
            }
            case Bundle bundle -> addAddresses(bundle);
        }
        resource.children().forEach(InternalColocations::add);
    }

    /** An unmanaged resource is never moved, so it needs no colocation. */
    private static void addPrimitive(Primitive primitive) {
        if (!primitive.is(Flag.MANAGED)) {
            return;
        }
        primitive.container().ifPresent(outer -> addContained(primitive, outer));
        if (primitive.is(Flag.REMOTE_CONNECTION) || primitive.is(Flag.FENCE_DEVICE)) {
            forbid(primitive, node -> node.connection().isPresent(), primitive);
        }
    }

    private static void addMembers(Group group) {
        if (!group.isColocated()) {
            return;
        }
        for (var i = 1; i < group.children().size(); i++) {
            var member = group.children().get(i);
            colocate("#group-members", member, group.children().get(i - 1), Score.INFINITY,
                    member.is(Flag.CRITICAL));
        }
    }

    private static void addAddresses(Bundle bundle) {
        for (var replica : bundle.replicas()) {
            if (replica.address() != null) {
                colocate("#ip-with-container", replica.address(), replica.container(), Score.INFINITY, true);
            }
        }
    }

    private static void addContained(Primitive primitive, ScheduledResource outer) {
        var isReplica = primitive.parent().filter(Bundle.class::isInstance).isPresent();
        if (primitive.is(Flag.REMOTE_CONNECTION)) {
            if (!isReplica) {
                forbid(outer, Node::isRemoteOrGuest, primitive);
            }
        } else {
            var behind = connection(outer);
            if (behind.isPresent()) {
                forbid(primitive, node -> node.connection().filter(behind.get()::equals).isEmpty(), outer);
                return;
            }
        }
        var isConnectionOfReplica = isReplica && primitive.is(Flag.REMOTE_CONNECTION);
        colocate("#resource-with-container", primitive, outer,
                isConnectionOfReplica ? CONNECTION_NEARBY : Score.INFINITY, true);
    }

    /** The connection that makes the outer resource a remote or guest node, if there is one. */
    private static Optional<ScheduledResource> connection(ScheduledResource outer) {
        return outer.is(Flag.REMOTE_CONNECTION)
                ? Optional.of(outer)
                : outer.contained().stream().filter(inner -> inner.is(Flag.REMOTE_CONNECTION)).findFirst();
    }

    private static void forbid(ScheduledResource resource, Predicate<Node> which, ScheduledResource because) {
        var reason = Reason.of(Reason.Kind.CONTAINER, "container", because.id());
        resource.allowed().values().stream().filter(weight -> which.test(weight.node()))
                .forEach(weight -> weight.become(Score.MINUS_INFINITY, reason));
    }

    private static void colocate(String id, ScheduledResource dependent, ScheduledResource primary,
            Score score,
            boolean hasInfluence) {
        var colocation = new Colocation(id, dependent, primary, score, null, null, "#uname", hasInfluence);
        dependent.constraints().colocations().add(colocation);
        primary.constraints().colocatedWithIt().add(colocation);
    }
}
