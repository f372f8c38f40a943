package org.quorate.policy.input;

import org.quorate.model.text.LeadingNumber;

/** Parses utilization values. */
public final class Utilization {

    private Utilization() {}

    /** The integer at the start of the text; 0 if there is none. */
    public static int amount(String text) {
        return Math.clamp(LeadingNumber.parse(text).orElse(0L), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }
}
