package org.quorate.api.control;

import java.time.Duration;
import java.util.Optional;
import org.quorate.membership.Hiccups;
import org.quorate.membership.Timings;
import org.quorate.model.text.Durations;

/** Advises a {@code failure-detection} that suits the hiccups which a node has seen. */
public final class DetectionAdvice {

    private static final Duration STEP = Duration.ofMillis(500);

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
        var advised = STEP;
        while (Timings.from(advised).toleratedDelay().compareTo(worst.multipliedBy(2)) < 0) {
            advised = advised.plus(STEP);
        }
        var cause = seen.stoodStill().multipliedBy(2).compareTo(worst) >= 0
                ? "it has stood still for " + seen.stoodStill().toMillis() + " ms"
                : "packets were lost, or other voters stood still";
        return Optional.of("its lease was renewed up to " + worst.toMillis() + " ms late in the last "
                + Hiccups.MEMORY.toHours() + " hours (" + cause + "), and ends after "
                + inForce.toleratedDelay().toMillis() + " ms; mend that, or accept slower takeovers with at "
                + "least: crm configure property failure-detection=" + Durations.text(advised));
    }
}
