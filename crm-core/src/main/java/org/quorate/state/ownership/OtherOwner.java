package org.quorate.state.ownership;

import java.util.ArrayList;
import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.PossibleOwner;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * A possible owner that must end before a claim may run.
 *
 * @param resource the claimed resource, or another instance of it that may be promoted
 * @param since the action that granted the conflicting start or promotion
 * @param isEndedByDemotion whether it may keep the resource, unpromoted
 */
public record OtherOwner(ResourceId resource, PossibleOwner owner, ActionId since,
        boolean isEndedByDemotion) {

    /**
     * All owners that conflict with a claim. Each instance of a globally unique clone is a separate resource.
     * Its promotion also conflicts with the promotion of any other instance, even on the same node.
     */
    public static List<OtherOwner> of(ClusterState state, Run claim) {
        var others = new ArrayList<OtherOwner>();
        boolean isOfPromotion = Claims.isOfPromotion(state, claim.resource());
        for (var owner : state.resource(claim.resource()).owners()) {
            if (!owner.is(claim.node(), claim.incarnation())) {
                others.add(new OtherOwner(claim.resource(), owner, owner.grantedBy(), isOfPromotion));
            }
        }
        if (Claims.isExclusivePromotion(state, claim)) {
            others.addAll(promoted(state, claim.resource()));
        }
        return others;
    }

    /** The owners that may have another instance promoted, including a removed instance. */
    public static List<OtherOwner> promoted(ClusterState state, ResourceId instance) {
        var others = new ArrayList<OtherOwner>();
        var prefix = instance.resource() + ":";
        state.resources().forEach((id, status) -> {
            if (id.value().startsWith(prefix) && !id.equals(instance)) {
                status.owners().forEach(owner -> owner.promotion()
                        .ifPresent(promoted -> others.add(new OtherOwner(id, owner, promoted.by(), true))));
            }
        });
        return others;
    }

    /** Whether another node may own this resource, or a promotion that conflicts with it. */
    public static boolean isAnyElsewhere(ClusterState state, ResourceId resource, NodeName node) {
        var owners = state.resource(resource).owners();
        return owners.stream().anyMatch(owner -> !owner.node().equals(node))
                || (owners.stream().anyMatch(owner -> owner.promotion().isPresent())
                        && promoted(state, resource).stream()
                                .anyMatch(other -> !other.owner().node().equals(node)));
    }

    /**
     * Whether the claim may follow that action. A stop, demotion or migrate_to ends only the grants that were
     * made before it. Fencing ends all grants of an incarnation.
     */
    public boolean isReleasedBy(Action action, Run claim) {
        return switch (action.work()) {
            case Run run -> (run.handsOverTo(claim) || isEndedBy(run))
                    && owner.is(run.node(), run.incarnation()) && since.compareTo(action.id()) < 0;
            case Work.Fence fence -> owner.is(fence.target(), fence.incarnation());
            case Work.Cancel _ -> false;
        };
    }

    /** Whether the success of that run ends this ownership. */
    public boolean isEndedBy(Run run) {
        return run.resource().equals(resource)
                && (run.task() == Task.STOP || (isEndedByDemotion && run.task() == Task.DEMOTE));
    }
}
