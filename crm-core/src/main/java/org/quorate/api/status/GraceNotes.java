package org.quorate.api.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Durations;
import org.quorate.rules.KillableAgents;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.PossibleOwner;
import org.quorate.state.ownership.Graces;

/** What status says of graces, and of resources that have escaped their guardian. */
final class GraceNotes {

    private GraceNotes() {}

    static List<String> of(ClusterState state) {
        var notes = new ArrayList<String>();
        state.nodes().forEach((node, status) -> {
            var graced = new TreeSet<ResourceId>();
            var escaped = new TreeSet<ResourceId>();
            state.resources().forEach((id, resource) -> resource.owners().stream()
                    .filter(owner -> owner.node().equals(node)).forEach(owner -> {
                        if (Graces.protects(state, owner)) {
                            graced.add(id);
                        } else if (!owner.isLost() && needsFencing(owner)
                                && status.traits().isolation() != Isolation.NONE) {
                            escaped.add(id);
                        }
                    }));
            if (!graced.isEmpty()) {
                notes.add(node + " is away and may still run " + names(graced) + "; it has a grace of "
                        + Graces.next(state, node).map(Durations::text).orElseThrow() + " to come back");
            }
            escaped.forEach(id -> notes.add(ofEscaped(id, node, status)));
        });
        return notes;
    }

    private static boolean needsFencing(PossibleOwner owner) {
        return owner.isProtectedBy(PossibleOwner.Protection.NONE)
                || (owner.isProtectedBy(PossibleOwner.Protection.RESET) && owner.requiresFencing());
    }

    /** The node tells the reason a moment after the fact. */
    private static String ofEscaped(ResourceId id, NodeName node, NodeStatus status) {
        var why = status.attributes().get(KillableAgents.doubtAttribute(id.value()));
        return "a takeover of " + id + " needs fencing, because killing would not end it on " + node
                + (why == null
                        ? "; let the cluster start it: crm resource restart " + id.resource()
                        : ": " + why);
    }

    private static String names(Set<ResourceId> ids) {
        return String.join(", ", ids.stream().map(ResourceId::value).toList());
    }
}
