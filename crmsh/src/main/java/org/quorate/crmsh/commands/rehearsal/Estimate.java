package org.quorate.crmsh.commands.rehearsal;

import java.time.Duration;
import org.quorate.codec.RehearsalReplies.Comeback;
import org.quorate.display.Seconds;
import org.quorate.model.text.Durations;

/** A time that the cluster forecasts, and the range that it gives for it. */
record Estimate(Duration least, Duration usual, Duration most) {

    static final Estimate NONE = new Estimate(Duration.ZERO, Duration.ZERO, Duration.ZERO);

    /** A time of a service's fate, with the range of its comeback. */
    static Estimate of(Duration usual, Comeback range) {
        return new Estimate(
                Durations.longer(Duration.ZERO, usual.minus(range.sooner().orElse(Duration.ZERO))), usual,
                usual.plus(range.later().orElse(Duration.ZERO)));
    }

    /** For a client that needs both services. */
    Estimate longer(Estimate other) {
        return new Estimate(Durations.longer(least, other.least), Durations.longer(usual, other.usual),
                Durations.longer(most, other.most));
    }

    String text() {
        var from = Seconds.text(least);
        var to = Seconds.text(most);
        return from.equals(to) ? "about " + to : from + " to " + to;
    }
}
