package org.quorate.agent;

import java.util.Arrays;
import java.util.Optional;

/** The actions of a resource agent, each with its command-line argument (OCF 1.1, section 4). */
public enum AgentAction {

    START("start"), STOP("stop"), MONITOR("monitor"), PROMOTE("promote"), DEMOTE("demote"), NOTIFY(
            "notify"), MIGRATE_TO("migrate_to"), MIGRATE_FROM(
                    "migrate_from"), META_DATA("meta-data"), VALIDATE_ALL("validate-all"),
    /** The reload action of agents older than OCF 1.1. */
    RELOAD("reload"),
    /** The reload action of OCF 1.1 agents. */
    RELOAD_AGENT("reload-agent");

    private final String word;

    AgentAction(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }

    /** Whether the action makes its node an owner, and so must not begin after the guardian's deadline. */
    public boolean activates() {
        return this == START || this == PROMOTE || this == MIGRATE_FROM;
    }

    public static Optional<AgentAction> of(String word) {
        return Arrays.stream(values()).filter(action -> action.word.equals(word)).findFirst();
    }
}
