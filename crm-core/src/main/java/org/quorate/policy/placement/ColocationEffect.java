package org.quorate.policy.placement;

import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Bundle;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Colocation;
import org.quorate.policy.cluster.ScheduledResource;

/** What a colocation changes for its dependent at the moment. */
enum ColocationEffect {

    NONE,
    /** It changes the node scores. */
    ON_LOCATION,
    /** It changes the promotion priority, because the node is already chosen. */
    ON_ROLE;

    static ColocationEffect now(ScheduledResource dependent, ScheduledResource primary,
            Colocation colocation) {
        if (!primary.placement().isAssigned()) {
            return NONE;
        }
        if (isAboutRole(dependent, colocation)) {
            return ON_ROLE;
        }
        return dependent.placement().isAssigned() ? NONE : byRoles(dependent, primary, colocation);
    }

    /** The effect that the colocation will have, before either resource is assigned. */
    static ColocationEffect foreseen(ScheduledResource dependent, ScheduledResource primary,
            Colocation colocation) {
        return isAboutRole(dependent, colocation) ? ON_ROLE : byRoles(dependent, primary, colocation);
    }

    private static boolean isAboutRole(ScheduledResource dependent, Colocation colocation) {
        var actor = actor(dependent);
        return colocation.dependentRole() != null
                && colocation.dependentRole().compareTo(Role.UNPROMOTED) >= 0
                && actor.top() instanceof Clone clone && clone.isPromotable()
                && actor.placement().isAssigned();
    }

    private static ColocationEffect byRoles(ScheduledResource dependent, ScheduledResource primary,
            Colocation colocation) {
        var holds = holds(colocation.dependentRole(), actor(dependent))
                && holds(colocation.primaryRole(), actor(primary));
        return holds ? ON_LOCATION : NONE;
    }

    private static boolean holds(@Nullable Role role, ScheduledResource resource) {
        return role == null || role == Role.STARTED || role == ResourceLocator.nextRole(resource);
    }

    /** The resource whose role counts. For a bundle container it is the inner resource. */
    static ScheduledResource actor(ScheduledResource resource) {
        if (resource.parent().orElse(null) instanceof Bundle bundle) {
            for (var replica : bundle.replicas()) {
                if (replica.container() == resource && replica.inner() != null) {
                    return replica.inner();
                }
            }
        }
        return resource;
    }
}
