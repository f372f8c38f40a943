package org.quorate.policy.status;

import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.ScheduledResource.MultipleActive;
import org.quorate.state.work.Reason;

/** Marks a resource and its parents as active on a node, and applies multiple-active. */
final class RunningOn {

    private RunningOn() {}

    static void add(Cluster cluster, ScheduledResource resource, Node node) {
        if (resource.status().isActiveOn(node)) {
            return;
        }
        resource.status().activeOn(node);
        if (resource instanceof Primitive) {
            node.running().add(resource);
            if (node.is(Node.Flag.MAINTENANCE)) {
                resource.clear(Flag.MANAGED);
                resource.set(Flag.MAINTENANCE);
            }
        }
        if (!resource.is(Flag.MANAGED)) {
            Weights.hold(resource, node, Reason.of(Reason.Kind.UNMANAGED, "resource", resource.id()));
            for (var outer = resource.parent(); outer.isPresent()
                    && node.is(Node.Flag.ONLINE); outer = outer.get()
                            .parent()) {
                outer.get().status().activeOn(node);
            }
            return;
        }
        if (resource instanceof Primitive && resource.active().size() > 1) {
            judgeMultiple(cluster, resource);
        }
        resource.parent().ifPresent(parent -> add(cluster, parent, node));
    }

    private static void judgeMultiple(Cluster cluster, ScheduledResource resource) {
        switch (resource.multipleActive()) {
            case STOP_ONLY -> Weights.banEverywhere(cluster, resource,
                    Reason.of(Reason.Kind.TOO_MANY, "resource", resource.id()));
            case BLOCK -> blockWithSiblings(resource);
            case STOP_START, STOP_UNEXPECTED -> {
                // The actions phase handles these.
            }
        }
    }

    private static void blockWithSiblings(ScheduledResource resource) {
        block(resource);
        resource.parent().filter(parent -> parent instanceof Group || parent instanceof Bundle)
                .filter(parent -> parent.multipleActive() == MultipleActive.BLOCK)
                .ifPresent(parent -> parent.children().forEach(RunningOn::block));
    }

    static void block(ScheduledResource resource) {
        resource.clear(Flag.MANAGED);
        resource.set(Flag.BLOCKED);
    }
}
