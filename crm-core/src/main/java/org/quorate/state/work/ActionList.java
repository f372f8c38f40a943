package org.quorate.state.work;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;

/** The actions of a transition, sorted by id and indexed by resource and by node. */
final class ActionList extends AbstractList<Action> implements RandomAccess {

    private final List<Action> actions;
    /** The indexes are built on first use. Two threads may both build one, which is harmless. */
    private volatile @Nullable Map<ResourceId, List<Action>> byResource;
    private volatile @Nullable Map<NodeName, List<Action>> byNode;

    private ActionList(List<Action> actions) {
        this.actions = actions;
    }

    static ActionList of(List<Action> actions) {
        return actions instanceof ActionList same
                ? same
                : new ActionList(actions.stream().sorted(Comparator.comparing(Action::id)).toList());
    }

    List<Action> with(ResourceId resource) {
        var known = byResource;
        if (known == null) {
            known = new HashMap<>();
            for (var action : actions) {
                var subject = action.work().subject();
                if (subject.isPresent()) {
                    known.computeIfAbsent(subject.get(), _ -> new ArrayList<>()).add(action);
                }
            }
            byResource = known;
        }
        return known.getOrDefault(resource, List.of());
    }

    List<Action> on(NodeName node) {
        var known = byNode;
        if (known == null) {
            known = actions.stream().collect(Collectors.groupingBy(action -> action.work().runsOn()));
            byNode = known;
        }
        return known.getOrDefault(node, List.of());
    }

    @Override
    public Action get(int place) {
        return actions.get(place);
    }

    @Override
    public int size() {
        return actions.size();
    }
}
