package org.quorate.policy.cluster;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.model.Score;

/**
 * What the placement phase chose for one resource: its node and its next role. The status phase can limit the
 * role beforehand, and quorum or an ordering can lower it afterwards.
 */
public final class PlacementChoice {

    private @Nullable Node assignedTo;
    private @Nullable Score promotionScore;
    private Role nextRole = Role.STOPPED;
    private boolean isNextRoleKnown;
    private boolean isAssigned;
    private boolean isBeingAssigned;
    private boolean isChoosingRoles;

    PlacementChoice() {}

    public Optional<Node> assignedTo() {
        return Optional.ofNullable(assignedTo);
    }

    /** Sets only the node. The {@code placement} phase also updates the node's count and capacity. */
    public void assignTo(@Nullable Node node) {
        assignedTo = node;
    }

    /** Its final promotion score; empty unless it is an instance of a promotable clone. */
    public Optional<Score> promotionScore() {
        return Optional.ofNullable(promotionScore);
    }

    public void promotionScore(Score changed) {
        promotionScore = changed;
    }

    /** The role that it will have after the transition. */
    public Role nextRole() {
        return nextRole;
    }

    public void nextRole(Role changed) {
        nextRole = changed;
        isNextRoleKnown = true;
    }

    /** Makes the next role undecided again. */
    public void forgetNextRole() {
        nextRole = Role.STOPPED;
        isNextRoleKnown = false;
    }

    /** Whether the next role is decided. Until then {@link #nextRole} is only a default. */
    public boolean isNextRoleKnown() {
        return isNextRoleKnown;
    }

    /** Whether its assignment is finished, even if it got no node. */
    public boolean isAssigned() {
        return isAssigned;
    }

    public void markAssigned() {
        isAssigned = true;
    }

    public void clearAssigned() {
        isAssigned = false;
    }

    /** Whether its assignment is in progress. This ends cycles of colocations. */
    public boolean isBeingAssigned() {
        return isBeingAssigned;
    }

    public void markBeingAssigned() {
        isBeingAssigned = true;
    }

    public void clearBeingAssigned() {
        isBeingAssigned = false;
    }

    /** Whether this clone has begun to choose the instances to promote. */
    public boolean isChoosingRoles() {
        return isChoosingRoles;
    }

    public void markChoosingRoles() {
        isChoosingRoles = true;
    }
}
