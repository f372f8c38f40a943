package org.quorate.agent;

import java.time.Duration;
import java.util.Optional;
import org.quorate.model.text.Durations;

/** Warns of an operation that used most of its timeout, because it may time out under load. */
public final class NearTimeout {

    private static final int PERCENT = 80;

    private NearTimeout() {}

    /** A warning that suggests twice the measured time as timeout; empty if there was enough margin. */
    public static Optional<String> warning(String operation, Duration took, Duration timeout) {
        return took.toMillis() * 100 < timeout.toMillis() * PERCENT
                ? Optional.empty()
                : Optional.of("its " + operation + " took "
                        + Durations.text(Duration.ofMillis(took.toMillis())) + " of the "
                        + Durations.text(timeout) + " allowed; set timeout="
                        + Math.ceilDiv(2 * took.toMillis(), 1000) + "s");
    }
}
