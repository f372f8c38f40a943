package org.quorate.simulation;

import java.util.HashMap;
import java.util.Map;
import org.quorate.state.Command;
import org.quorate.state.Work;
import org.quorate.state.Work.Run;

/** A slow probe that is in flight is not added again by every new decision. */
final class TransitionsStaySmall implements Invariant {

    /** One in flight, one ordered after another action, and one that was requested again. */
    private static final int MOST = 3;

    @Override
    public void agreed(World world, Agreed entry) {
        var progress = entry.after().progress();
        if (!(entry.command() instanceof Command.AdoptTransition(var transition, var _))
                || progress.transition().id() != transition.id()) {
            return;
        }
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
