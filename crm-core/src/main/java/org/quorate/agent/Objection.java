package org.quorate.agent;

/** Why a node could not run a resource as it is defined. */
public record Objection(String resource, Kind kind, String why) {

    /** The kind of problem. */
    public enum Kind {
        /** The agent is not installed on the node. */
        NO_AGENT,
        /** The agent's {@code validate-all} failed. */
        INVALID,
        /** The agent did not answer. */
        UNANSWERED
    }
}
