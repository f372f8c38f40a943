package org.quorate.policy.placement;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Colocation;
import org.quorate.policy.cluster.Group;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;

/**
 * Lists the colocations that apply to a resource, including those of its parents. They are sorted by the
 * other resource's priority, then by its kind (bundle, promotable clone, clone, group, primitive), then by
 * id.
 */
final class ColocationLists {

    /** The side of a colocation that a resource is on. */
    enum End {

        /** The resource is the dependent. */
        DEPENDENT,
        /** The resource is the primary. */
        PRIMARY;

        List<Colocation> own(ScheduledResource resource) {
            return this == DEPENDENT
                    ? resource.constraints().colocations()
                    : resource.constraints().colocatedWithIt();
        }

        Comparator<Colocation> order() {
            return this::compare;
        }

        private int compare(Colocation one, Colocation another) {
            var left = other(one);
            var right = other(another);
            var byPriority = Integer.compare(right.priority(), left.priority());
            if (byPriority != 0) {
                return byPriority;
            }
            var byKind = Integer.compare(rank(right), rank(left));
            return byKind != 0 ? byKind : one.id().compareTo(another.id());
        }

        ScheduledResource other(Colocation colocation) {
            return this == DEPENDENT ? colocation.primary() : colocation.dependent();
        }
    }

    private final Map<ScheduledResource, List<Colocation>> dependents = new HashMap<>();
    private final Map<ScheduledResource, List<Colocation>> primaries = new HashMap<>();

    /** Puts the colocations of all resources in order. */
    ColocationLists(Cluster cluster) {
        cluster.resources().forEach(ColocationLists::sort);
    }

    private static void sort(ScheduledResource resource) {
        resource.constraints().colocations().sort(End.DEPENDENT.order());
        Collections.reverse(resource.constraints().colocatedWithIt());
        resource.constraints().colocatedWithIt().sort(End.PRIMARY.order());
        resource.children().forEach(ColocationLists::sort);
    }

    private static int rank(ScheduledResource resource) {
        return switch (resource) {
            case Primitive _ -> 0;
            case Group _ -> 1;
            case Clone clone -> clone.isPromotable() ? 3 : 2;
            case Bundle _ -> 4;
        };
    }

    /** Adds a colocation that arises during assignment. */
    void add(Colocation colocation) {
        colocation.dependent().constraints().colocations().add(colocation);
        colocation.primary().constraints().colocatedWithIt().add(colocation);
        colocation.dependent().constraints().colocations().sort(End.DEPENDENT.order());
        colocation.primary().constraints().colocatedWithIt().sort(End.PRIMARY.order());
        dependents.remove(colocation.dependent());
        primaries.remove(colocation.primary());
    }

    /** The colocations that apply to the resource on that side. */
    List<Colocation> of(ScheduledResource resource, End end) {
        if (isChanging(resource)) {
            return collect(resource, end);
        }
        var cache = end == End.DEPENDENT ? dependents : primaries;
        var known = cache.get(resource);
        if (known == null) {
            known = collect(resource, end);
            cache.put(resource, known);
        }
        return known;
    }

    /** The list of a bundle or a child can change during assignment, so it is not cached. */
    private static boolean isChanging(ScheduledResource resource) {
        return resource instanceof Bundle || resource.parent().isPresent();
    }

    private List<Colocation> collect(ScheduledResource resource, End end) {
        var list = new ArrayList<Colocation>();
        collect(resource, resource, end, list);
        return list;
    }

    private void collect(ScheduledResource resource, ScheduledResource origin, End end,
            List<Colocation> list) {
        switch (resource) {
            case Primitive primitive -> collectPrimitive(primitive, origin, end, list);
            case Group group -> collectGroup(group, origin, end, list);
            case Clone clone -> {
                addAll(list, end.own(clone), end);
                clone.parent().ifPresent(parent -> collect(parent, origin, end, list));
            }
            case Bundle bundle -> {
                if (countsInBundle(bundle, origin)) {
                    addAll(list, end.own(bundle), end);
                }
            }
        }
    }

    private void collectPrimitive(Primitive primitive, ScheduledResource origin, End end,
            List<Colocation> list) {
        if (primitive == origin) {
            addAll(list, end.own(primitive), end);
            primitive.parent().ifPresent(parent -> collect(parent, origin, end, list));
        } else {
            addAll(list, end.own(primitive).stream().filter(Colocation::isConfigured).toList(), end);
        }
    }

    private void collectGroup(Group group, ScheduledResource origin, End end, List<Colocation> list) {
        if (group.children().isEmpty()) {
            return;
        }
        var speaker = end == End.DEPENDENT ? group.children().getFirst() : group.children().getLast();
        if (origin == group || origin == speaker) {
            addAll(list, end.own(group), end);
            group.parent().ifPresent(parent -> collect(parent, origin, end, list));
            group.children().stream().filter(member -> member != origin)
                    .forEach(member -> collect(member, origin, end, list));
        } else if (end == End.DEPENDENT) {
            collectBehindUnmanaged(group, origin, list);
        }
    }

    /**
     * Members follow the first member. After an unmanaged member they use the group's mandatory colocations
     * directly.
     */
    private void collectBehindUnmanaged(Group group, ScheduledResource origin, List<Colocation> list) {
        for (var member : group.children()) {
            if (member == origin) {
                return;
            }
            if (!member.is(Flag.MANAGED)) {
                addAll(list,
                        group.constraints().colocations().stream().filter(each -> each.score().isInfinite())
                                .toList(),
                        End.DEPENDENT);
                return;
            }
        }
    }

    /**
     * A bundle's colocations apply to the bundle and its containers. They apply to the inner resource only if
     * it is promotable, and only when its roles are chosen.
     */
    private boolean countsInBundle(Bundle bundle, ScheduledResource origin) {
        if (origin == bundle
                || bundle.replicas().stream().anyMatch(replica -> replica.container() == origin)) {
            return true;
        }
        var inside = bundle.inside().orElse(null);
        if (inside == null || !inside.isPromotable() || origin.top() != inside) {
            return false;
        }
        return origin == inside ? inside.placement().isChoosingRoles() : origin.placement().isAssigned();
    }

    private static void addAll(List<Colocation> list, List<Colocation> more, End end) {
        if (list.isEmpty()) {
            list.addAll(more);
            return;
        }
        var order = end.order();
        for (var colocation : more) {
            var at = 0;
            while (at < list.size() && order.compare(list.get(at), colocation) < 0) {
                at++;
            }
            list.add(at, colocation);
        }
    }
}
