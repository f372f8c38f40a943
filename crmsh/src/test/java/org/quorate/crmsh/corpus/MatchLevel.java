package org.quorate.crmsh.corpus;

/** How closely an outcome matches the recording. Each level includes the requirements of the previous one. */
enum MatchLevel {

    /** The final node and role of each resource match. */
    PLACEMENT,
    /** The state-changing actions and their ordering also match. */
    DECISION,
    /** All other agent actions and their ordering also match. Extra ordering is allowed. */
    FULL,
    /** The initial placement, the node states and the summary also match. There is no extra ordering. */
    EXACT;

    boolean asksFor(Aspect aspect) {
        return aspect.since().compareTo(this) <= 0;
    }
}
