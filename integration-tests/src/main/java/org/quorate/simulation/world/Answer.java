package org.quorate.simulation.world;

import org.quorate.state.Outcome;

/** The result of a submission to the simulated log, like {@link org.quorate.membership.Submission}. */
sealed interface Answer {

    record Agreed(Outcome outcome) implements Answer {}

    /** The entry is not in the log and never will be. */
    record NotTaken(String why) implements Answer {}

    /** The entry may be in the log. */
    record Unknown(String why) implements Answer {}
}
