package org.quorate.state.work;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;

/**
 * The actions that bring the cluster to the desired state, each with its prerequisites.
 *
 * @param id grows by one with each adopted transition
 * @param basedOn the index of the state it was computed from
 * @param actions sorted by id; without cycles
 */
public record Transition(long id, long basedOn, Instant computedAt, List<Action> actions) {

    public static final Transition NONE = new Transition(0, 0, Instant.EPOCH, List.of());

    public Transition {
        actions = ActionList.of(actions);
    }

    /** The actions of a resource, sorted by id. */
    public List<Action> with(ResourceId resource) {
        return ActionList.of(actions).with(resource);
    }

    /** The actions that a node carries out, sorted by id. */
    public List<Action> on(NodeName node) {
        return ActionList.of(actions).on(node);
    }

    /** Finds an action by binary search. */
    public Optional<Action> action(ActionId wanted) {
        var low = 0;
        var high = actions.size() - 1;
        while (low <= high) {
            var middle = (low + high) >>> 1;
            var order = actions.get(middle).id().compareTo(wanted);
            if (order == 0) {
                return Optional.of(actions.get(middle));
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return Optional.empty();
    }
}
