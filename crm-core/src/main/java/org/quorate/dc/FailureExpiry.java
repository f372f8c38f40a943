package org.quorate.dc;

import java.time.Instant;
import java.util.Optional;
import org.quorate.decision.Decision;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.apply.Apply;
import org.quorate.transition.Readiness;

/**
 * Erases failures whose failure-timeout is over. Status would show them for ever, and the next would add to
 * them.
 */
final class FailureExpiry {

    private FailureExpiry() {}

    static Optional<Command> next(ClusterState cluster, Decision decision, Instant now) {
        if (!Readiness.isComplete(cluster.progress())) {
            return Optional.empty();
        }
        long index = cluster.position().index();
        return decision.expired().stream().<Command>map(
                old -> new Command.SetFailcount("expired-" + index, old.resource(), old.node(), "", 0, now))
                .filter(erasure -> Apply.apply(cluster, index + 1, erasure)
                        .outcome() instanceof Outcome.Accepted)
                .findFirst();
    }
}
