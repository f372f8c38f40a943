package org.quorate.decision.actions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.work.Work;

/** An index of drafts by resource and by fencing target. */
public final class Drafts {

    private final Map<ResourceId, List<Draft>> runs = new HashMap<>();
    private final Map<NodeName, List<Draft>> fences = new HashMap<>();

    public Drafts(List<Draft> drafts) {
        for (var draft : drafts) {
            switch (draft.work()) {
                case Work.Run run -> runs.computeIfAbsent(run.resource(), _ -> new ArrayList<>()).add(draft);
                case Work.Fence fence ->
                    fences.computeIfAbsent(fence.target(), _ -> new ArrayList<>()).add(draft);
                case Work.Cancel _ -> {
                    // Cancellations are not indexed. Only the replacement monitor waits for one.
                }
            }
        }
    }

    /** All runs of the resource's agent, on any node. */
    public List<Draft> of(ResourceId resource) {
        return runs.getOrDefault(resource, List.of());
    }

    /** The fence actions against that incarnation of a node. Those against an earlier one do not count. */
    public List<Draft> fences(NodeName target, Incarnation incarnation) {
        return fences.getOrDefault(target, List.of()).stream()
                .filter(draft -> draft.work() instanceof Work.Fence fence
                        && fence.incarnation().equals(incarnation))
                .toList();
    }
}
