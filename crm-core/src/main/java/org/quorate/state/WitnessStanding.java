package org.quorate.state;

import java.time.Duration;
import java.util.Optional;

/**
 * What a node has last reported about the witness.
 *
 * @param number counts its reports, so that a late one has no effect
 * @param terms present while it has submitted
 * @param window what a planned restart adds to its patience; the log sets it, and the node's next report ends
 *     it
 * @param reaches whether it can read the witness
 * @param fault what is wrong, also with one disk of three; empty if nothing is
 */
public record WitnessStanding(long number, Optional<WitnessTerms> terms, Duration window, boolean reaches,
        String fault) {

    public static final WitnessStanding NONE = new WitnessStanding(0, Optional.empty(), Duration.ZERO, false,
            "");

    public boolean hasSubmitted() {
        return terms.isPresent();
    }

    public WitnessStanding withWindow(Duration length) {
        return new WitnessStanding(number, terms, hasSubmitted() ? length : Duration.ZERO, reaches, fault);
    }

    /** What is left when the machine has rebooted. */
    public WitnessStanding ended() {
        return new WitnessStanding(number, Optional.empty(), Duration.ZERO, false, "");
    }
}
