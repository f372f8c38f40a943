package org.quorate.crmsh.corpus;

/** The aspects in which two outcomes are compared. */
enum Aspect {

    FINAL_ROLES(Level.PLACEMENT), CORE_ACTIONS(Level.DECISION), CORE_ORDER(Level.DECISION), ACTIONS(
            Level.FULL), ORDER(Level.FULL), CURRENT_ROLES(Level.EXACT), FINAL_NODES(
                    Level.EXACT), NO_MORE_ORDER(Level.EXACT), SUMMARY(Level.EXACT);

    private final Level since;

    Aspect(Level since) {
        this.since = since;
    }

    /** The lowest level that requires this aspect to match. */
    Level since() {
        return since;
    }
}
