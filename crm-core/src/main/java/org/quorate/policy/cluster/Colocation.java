package org.quorate.policy.cluster;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.model.Score;

/**
 * The dependent runs with the primary (score above 0) or away from it (below 0).
 *
 * @param dependentRole the role of the dependent to which it applies, null for any
 * @param primaryRole the role that the primary must have, null for any
 * @param nodeAttribute nodes with equal values of it count as the same place; {@code #uname} by default
 * @param hasInfluence whether the dependent's preferences can move the primary
 */
public record Colocation(String id, ScheduledResource dependent, ScheduledResource primary, Score score,
        @Nullable Role dependentRole,
        @Nullable Role primaryRole, String nodeAttribute, boolean hasInfluence) {

    /** Whether it comes from the configuration. The id of an implicit colocation begins with #. */
    public boolean isConfigured() {
        return !id.startsWith("#");
    }

    public boolean isMandatory() {
        return score.isInfinite() || score.isMinusInfinite();
    }

    public Optional<Role> roleOfDependent() {
        return Optional.ofNullable(dependentRole);
    }

    public Optional<Role> roleOfPrimary() {
        return Optional.ofNullable(primaryRole);
    }
}
