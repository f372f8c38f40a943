package org.quorate.policy.placement;

import java.util.Optional;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.ScheduledResource;

/**
 * Applies target-role as an upper limit on the next role. Promotions are decided later, when the instances
 * have their nodes.
 */
final class WantedRoles {

    private WantedRoles() {}

    static void apply(Cluster cluster) {
        cluster.resources().forEach(WantedRoles::apply);
    }

    private static void apply(ScheduledResource resource) {
        wanted(resource)
                .filter(role -> !resource.placement().isNextRoleKnown()
                        || role.compareTo(resource.placement().nextRole()) < 0)
                .ifPresent(resource.placement()::nextRole);
        resource.children().forEach(WantedRoles::apply);
    }

    private static Optional<Role> wanted(ScheduledResource resource) {
        return resource.meta("target-role").flatMap(Role::parse).flatMap(role -> switch (role) {
            case STOPPED -> Optional.of(role);
            case UNPROMOTED -> resource.top().is(ScheduledResource.Flag.PROMOTABLE)
                    ? Optional.of(role)
                    : Optional.empty();
            case STARTED, PROMOTED -> Optional.empty();
        });
    }
}
