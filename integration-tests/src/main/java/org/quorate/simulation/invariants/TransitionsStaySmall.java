package org.quorate.simulation.invariants;

import java.util.HashMap;
import java.util.Map;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.World;
import org.quorate.state.Command;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;

/** While a slow action is in flight, new decisions do not add the same work again and again. */
public final class TransitionsStaySmall implements Invariant {

    /** One in flight, one ordered after another action, and one that was requested again. */
    private static final int MOST = 3;
    /** How many transitions in a row may grow although no other command came between them. */
    private static final int MOST_GROWING = 2;

    private int previousSize = Integer.MAX_VALUE;
    private int growing;

    @Override
    public void agreed(World world, Agreed entry) {
        var progress = entry.after().progress();
        if (!(entry.command() instanceof Command.AdoptTransition(var transition, var _))
                || progress.transition().id() != transition.id()) {
            previousSize = Integer.MAX_VALUE;
            return;
        }
        growing = transition.actions().size() > previousSize ? growing + 1 : 0;
        previousSize = transition.actions().size();
        require(growing <= MOST_GROWING, () -> "transition " + transition.id() + " grew without a cause");
        Map<Work, Integer> counts = new HashMap<>();
        for (var action : transition.actions()) {
            if (action.work() instanceof Run run && run.isProbe() && !progress.hasEnded(action)) {
                int count = counts.merge(run, 1, Integer::sum);
                require(count <= MOST, () -> "transition " + transition.id() + " has " + count + " times "
                        + run.key() + " of " + run.resource() + " on " + run.node());
            }
        }
    }
}
