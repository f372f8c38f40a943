package org.quorate.agent;

/** Why a node could not run a resource as it is defined. */
public record Objection(String resource, Kind kind, String why) {

    /** Who objects. */
    public enum Kind {
        /** The node: it has no such agent. */
        NO_AGENT,
        /** The agent, by its {@code validate-all}. */
        INVALID,
        /** Nobody: the agent did not answer. */
        UNANSWERED
    }
}
