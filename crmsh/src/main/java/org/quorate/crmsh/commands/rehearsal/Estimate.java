package org.quorate.crmsh.commands.rehearsal;

import java.time.Duration;
import org.quorate.codec.JsonAt;
import org.quorate.display.Seconds;
import org.quorate.model.text.Durations;

/** A time that the cluster forecasts, and the range that it gives for it. */
record Estimate(Duration least, Duration usual, Duration most) {

    static final Estimate NONE = new Estimate(Duration.ZERO, Duration.ZERO, Duration.ZERO);

    /** That field of a service's fate.  */
    static Estimate of(JsonAt fate, String field) {
        var usual = fate.field(field).duration();
        var sooner = fate.maybe("sooner").map(JsonAt::duration).orElse(Duration.ZERO);
        var later = fate.maybe("later").map(JsonAt::duration).orElse(Duration.ZERO);
        return new Estimate(Durations.longer(Duration.ZERO, usual.minus(sooner)), usual, usual.plus(later));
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
