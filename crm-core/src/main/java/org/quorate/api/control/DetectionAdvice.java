package org.quorate.api.control;

import java.util.Optional;
import org.quorate.membership.Hiccups;
import org.quorate.membership.Timings;
import org.quorate.model.Configuration;
import org.quorate.model.text.Durations;

/** Advises a {@code failure-detection} that suits the hiccups which a node has seen. */
public final class DetectionAdvice {

    private DetectionAdvice() {}

    /**
     * Empty unless the worst hiccup has used more than two thirds of what a lease outlasts. The advised value
     * outlasts twice that hiccup, so that a slightly worse one does not bring new advice.
     */
    public static Optional<String> of(Hiccups seen, Timings inForce) {
        var worst = seen.answersLate();
        if (worst.multipliedBy(3).compareTo(inForce.toleratedDelay().multipliedBy(2)) <= 0) {
            return Optional.empty();
        }
        var cause = seen.stoodStill().multipliedBy(2).compareTo(worst) >= 0
                ? "it has stood still for " + seen.stoodStill().toMillis() + " ms"
                : "packets were lost, or other voters stood still";
        return Optional.of("its lease was renewed up to " + worst.toMillis() + " ms late in the last "
                + Hiccups.MEMORY.toHours() + " hours (" + cause + "), and ends after "
                + inForce.toleratedDelay().toMillis() + " ms; mend that, or accept slower takeovers with at "
                + "least: crm configure property failure-detection="
                + Durations.text(Timings.outlasting(worst)));
    }

    /** Explains why takeovers are slower; empty unless the cluster has raised the value. */
    static Optional<String> ofRaised(Configuration configuration) {
        return configuration.foundDetection().map(found -> "failure-detection is " + Durations.text(found)
                + ": the cluster has raised it from " + Durations.text(Timings.DEFAULT.failureDetection())
                + " because a daemon stood still, and halves it after a calm week. See: crm history events");
    }
}
