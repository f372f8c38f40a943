package org.quorate.state.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.Evidence;
import org.quorate.state.PossibleOwner;
import org.quorate.state.work.Work;

/**
 * The owners whose node has joined with another boot id (docs/design/leases.md). That may be a copy of the
 * machine, while the original is cut off and still within its terms. So the next claim waits for these terms
 * as it would for a lost owner's. No probe ends that wait, because it would look at the wrong machine.
 */
public final class FormerOwners {

    private FormerOwners() {}

    /** Notes the node's owners whose terms end. Call it after they were marked as lost. */
    static ClusterState noted(ClusterState state, NodeName node) {
        var former = new ArrayList<>(state.evidence().formerOwners());
        former.removeIf(one -> state.definition(one.resource()).isEmpty());
        state.resources().forEach((id, status) -> status.owners().stream()
                .filter(owner -> owner.node().equals(node) && !owner.requiresFencing() && !owner.isArriving())
                .forEach(owner -> add(former, id, owner)));
        return state.with(state.evidence().withFormerOwners(former));
    }

    /** A later incarnation was answered later, so its silence for the longer wait covers both. */
    private static void add(List<Evidence.FormerOwner> former, ResourceId id, PossibleOwner owner) {
        var merged = owner;
        for (var each = former.iterator(); each.hasNext();) {
            var known = each.next();
            if (known.resource().equals(id) && known.owner().node().equals(owner.node())) {
                each.remove();
                var later = known.owner().incarnation().compareTo(owner.incarnation()) > 0
                        ? known.owner()
                        : owner;
                merged = new PossibleOwner(later.node(), later.incarnation(), later.standing(), later.grant(),
                        owner.promotion().or(known.owner()::promotion), later.instance(),
                        later.terms().withWait(owner.takeoverWait().orLonger(known.owner().takeoverWait())));
            }
        }
        former.add(new Evidence.FormerOwner(id, merged));
    }

    /** Those whose terms the claim must wait for. A promotion also waits for other promoted instances. */
    public static Stream<PossibleOwner> before(ClusterState state, Work.Run claim) {
        return state.evidence().formerOwners().stream()
                .filter(one -> one.resource().equals(claim.resource())
                        || (one.owner().promotion().isPresent()
                                && one.resource().resource().equals(claim.resource().resource())
                                && Claims.isExclusivePromotion(state, claim)))
                .map(Evidence.FormerOwner::owner);
    }

    /** Applies a run that has succeeded. If it was a claim, it has waited for them. */
    public static ClusterState after(ClusterState state, Work.Run run) {
        var former = state.evidence().formerOwners();
        return former.isEmpty() || !Claims.isMadeBy(state, run)
                ? state
                : state.with(state.evidence().withFormerOwners(
                        former.stream().filter(one -> !one.resource().equals(run.resource())).toList()));
    }
}
