package org.quorate.decision.ordering;

import org.quorate.decision.actions.Draft;

/** {@code then} runs only after {@code first} has succeeded. */
public record Edge(Draft first, Draft then, Strength strength) {

    /** Decides which edge is dropped from a cycle. The constants are ordered from weakest to strongest. */
    public enum Strength {
        /** Optional and serialize orders. */
        WISH,
        /** Groups, mandatory orders, colocations. */
        CONSTRAINT,
        /** Edges that keep a resource from running twice. */
        SAFETY
    }
}
