package org.quorate.crmsh.corpus;

/** The aspects in which two outcomes are compared. */
enum Aspect {

    FINAL_ROLES(MatchLevel.PLACEMENT), CORE_ACTIONS(MatchLevel.DECISION), CORE_ORDER(
            MatchLevel.DECISION), ACTIONS(
                    MatchLevel.FULL), ORDER(MatchLevel.FULL), CURRENT_ROLES(MatchLevel.EXACT), FINAL_NODES(
                            MatchLevel.EXACT), NO_MORE_ORDER(MatchLevel.EXACT), SUMMARY(MatchLevel.EXACT);

    private final MatchLevel since;

    Aspect(MatchLevel since) {
        this.since = since;
    }

    /** The lowest level that requires this aspect to match. */
    MatchLevel since() {
        return since;
    }
}
