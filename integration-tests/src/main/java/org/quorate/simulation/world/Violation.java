package org.quorate.simulation.world;

/** Reports a violated invariant, with its name and the evidence. */
public final class Violation extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String invariant;

    public Violation(String invariant, String what) {
        super(invariant + ": " + what, null, false, false);
        this.invariant = invariant;
    }

    public String invariant() {
        return invariant;
    }
}
