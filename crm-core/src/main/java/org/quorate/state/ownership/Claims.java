package org.quorate.state.ownership;

import org.quorate.model.Claim;
import org.quorate.model.MetaAttributes;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Defines which actions make a node the owner of a resource (docs/design/leases.md). */
public final class Claims {

    private Claims() {}

    /** Whether the action makes its node a possible owner. */
    public static boolean isMadeBy(ClusterState state, Run run) {
        return isMadeBy(Claim.of(state.configuration(), run.resource()), run.task())
                || isExclusivePromotion(state, run);
    }

    /** Whether it promotes an instance of a globally unique clone that allows only one promotion. */
    public static boolean isExclusivePromotion(ClusterState state, Run run) {
        return run.task() == Task.PROMOTE && hasExclusivePromotion(state, run.resource());
    }

    /**
     * Whether it is an instance of a globally unique clone that allows only one promotion. Such an instance
     * has one owner from its start. In addition, no other instance may be promoted at the same time.
     */
    public static boolean hasExclusivePromotion(ClusterState state, ResourceId resource) {
        return resource.isInstance() && isOfPromotion(state, resource.resource());
    }

    /** Whether a node on which the resource is promoted is always an owner. */
    public static boolean isOwnedWherePromoted(ClusterState state, ResourceId resource) {
        return isOfPromotion(state, resource) || hasExclusivePromotion(state, resource);
    }

    private static boolean isMadeBy(Claim claim, Task task) {
        return switch (claim) {
            case START -> task == Task.START || task == Task.MIGRATE_FROM;
            case PROMOTE -> task == Task.PROMOTE;
            case NOTHING -> false;
        };
    }

    /** Whether the action claims an at-most-one resource. */
    public static boolean isExclusiveClaim(ClusterState state, Run run) {
        return isMadeBy(state, run) && isExclusive(state, run.resource());
    }

    /** Whether the resource may have at most one owner. */
    public static boolean isExclusive(ClusterState state, ResourceId resource) {
        return MetaAttributes.exclusivity(state.configuration(), resource) == Exclusivity.AT_MOST_ONE;
    }

    /** Whether only the promotion makes an owner, and the start does not. */
    public static boolean isOfPromotion(ClusterState state, ResourceId resource) {
        return Claim.of(state.configuration(), resource) == Claim.PROMOTE;
    }
}
