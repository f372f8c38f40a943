package org.quorate.decision;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.quorate.decision.placement.Placement;
import org.quorate.decision.situation.ExpiredFailures;
import org.quorate.model.ResourceId;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Transition;

/**
 * The scheduler's result for one state.
 *
 * @param transition the actions; those in flight keep their ids
 * @param nextLook when time alone will change the decision; {@link Instant#MAX} for never
 * @param expired expired failures, which may be deleted
 */
public record Decision(Transition transition, List<Placement> placements, List<Blocked> blocked,
        List<ExpiredFailures> expired, Instant nextLook) {

    public Decision {
        placements = List.copyOf(placements);
        blocked = List.copyOf(blocked);
        expired = List.copyOf(expired);
    }

    /** Whether adopting the transition would change anything. An idle cluster adopts no transitions. */
    public boolean isNeeded(ClusterState state) {
        return TransitionComparison.isNeeded(transition.actions(), state.progress());
    }

    public Optional<Placement> placement(ResourceId resource) {
        return placements.stream().filter(p -> p.resource().equals(resource)).findFirst();
    }
}
