package org.quorate.agent;

import java.time.Duration;
import java.util.Optional;
import org.quorate.model.Durations;

/** An operation that took most of its timeout fails on a busier day. */
public final class NearTimeout {

    private static final int PERCENT = 80;

    private NearTimeout() {}

    /** What to tell the operator, with a timeout of twice what it took; empty where enough was left. */
    public static Optional<String> warning(String operation, Duration took, Duration timeout) {
        return took.toMillis() * 100 < timeout.toMillis() * PERCENT
                ? Optional.empty()
                : Optional.of("its " + operation + " took "
                        + Durations.text(Duration.ofMillis(took.toMillis())) + " of the "
                        + Durations.text(timeout) + " that it may; give it timeout="
                        + Math.ceilDiv(2 * took.toMillis(), 1000) + "s");
    }
}
