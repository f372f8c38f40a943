package org.quorate.pacemaker;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.quorate.cib.Cib;
import org.quorate.membership.NodeName;
import org.quorate.model.Role;
import org.quorate.model.Suggestion;
import org.quorate.policy.Policy;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;

/** What runs where, as Pacemaker reads it from a CIB. */
record Report(Cluster cluster) {

    static Report of(Cib cib, Instant now) {
        return new Report(Policy.read(cib, now));
    }

    /** A role on a node. */
    record Place(Node node, Role role) {}

    /** The resources of that name. Anonymous clone instances match the name without a number. */
    List<ScheduledResource> named(String name) {
        var found = new ArrayList<ScheduledResource>();
        cluster.resources().forEach(resource -> addNamed(resource, name, found));
        if (found.isEmpty()) {
            var names = new ArrayList<String>();
            cluster.resources().forEach(resource -> names.add(resource.id()));
            cluster.primitives().forEach(primitive -> names.add(name(primitive)));
            throw new Refused(CrmExit.NO_SUCH,
                    "there is no resource '" + name + "'" + Suggestion.hint(name, names));
        }
        return found;
    }

    private static void addNamed(ScheduledResource resource, String name, List<ScheduledResource> found) {
        if (resource.id().equals(name) || name(resource).equals(name)) {
            found.add(resource);
            return;
        }
        resource.children().forEach(child -> addNamed(child, name, found));
    }

    /** An anonymous clone instance is shown without its number, as its agent sees it. */
    static String name(ScheduledResource resource) {
        return resource.is(Flag.UNIQUE) || resource.parent().isEmpty()
                ? resource.id()
                : ScheduledResource.withoutNumber(resource.id());
    }

    /** The nodes and roles in which a resource or its descendants are active. */
    static List<Place> places(ScheduledResource resource) {
        var places = new ArrayList<Place>();
        for (var primitive : resource.primitives()) {
            for (var node : primitive.active()) {
                if (places.stream().noneMatch(place -> place.node() == node)) {
                    places.add(new Place(node, role(primitive)));
                }
            }
        }
        return places;
    }

    /**
     * A pending promote shows as unpromoted, because the promoting agent checks whether any instance is
     * promoted.
     */
    static Role role(Primitive primitive) {
        return (primitive.status().role() == Role.STARTED
                || primitive.status().pendingTask().equals("promote"))
                && isInPromotable(primitive)
                        ? Role.UNPROMOTED
                        : primitive.status().role();
    }

    private static boolean isInPromotable(ScheduledResource resource) {
        return resource.parent()
                .map(parent -> parent.is(Flag.PROMOTABLE) || isInPromotable(parent)).orElse(false);
    }

    /** The agent's full name, such as {@code ocf:heartbeat:IPaddr2} or {@code systemd:nginx}. */
    static String agent(Primitive primitive) {
        return primitive.agentClass() + ":"
                + (primitive.provider().isEmpty() ? "" : primitive.provider() + ":") + primitive.agentType();
    }

    static NodeName nodeName(Node node) {
        return new NodeName(node.name());
    }
}
