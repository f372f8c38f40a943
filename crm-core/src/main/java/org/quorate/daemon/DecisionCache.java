package org.quorate.daemon;

import java.time.Instant;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.quorate.api.control.DecisionView;
import org.quorate.api.control.DecisionViews;
import org.quorate.decision.Scheduler;
import org.quorate.state.ClusterState;
import org.quorate.state.Progress;
import org.quorate.transition.Readiness;

/**
 * Caches the decision for API calls. During a transition every result changes the state, so a decision is
 * reused for {@value #SHARE} times as long as it took to compute. Otherwise it is always that of the current
 * state.
 */
final class DecisionCache {

    private static final int SHARE = 20;

    private final LongSupplier nanoTime;
    private Found last = new Found(DecisionView.idle(-1, new TreeMap<>()), 0, 0, 0);

    private record Found(DecisionView decision, long transition, long at, long goodFor) {

        /** What blocked a resource may be the very thing that a later transition has removed. */
        boolean fits(Progress progress) {
            return !Readiness.isComplete(progress) && (transition == progress.transition().id()
                    || decision.resources().values().stream().allMatch(one -> one.blocked().isEmpty()));
        }
    }

    DecisionCache(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Callers share one computation. Several would take the processor from the node's loop. */
    synchronized DecisionView of(ClusterState state) {
        var known = last;
        long now = nanoTime.getAsLong();
        var isThis = known.decision().basedOn() == state.position().index();
        if (isThis || (now - known.at() < known.goodFor() && known.fits(state.progress()))) {
            return known.decision();
        }
        var fresh = DecisionViews.of(state, Scheduler.schedule(state, Instant.now()));
        long end = nanoTime.getAsLong();
        last = new Found(fresh, state.progress().transition().id(), end, SHARE * (end - now));
        return fresh;
    }
}
