package org.quorate.crmsh.corpus;

import java.util.Set;
import tools.jackson.databind.JsonNode;

/** An action in an outcome. Actions of different outcomes are matched by {@link Name}. */
record CorpusAction(String id, Name name, boolean isPseudo) {

    private static final Set<String> CORE = Set.of("start", "stop", "promote", "demote", "migrate_to",
            "migrate_from", "reload-agent", "fence", "do_shutdown");

    /** The identity of an action, independent of its id. */
    record Name(String operation, String resource, String node, long intervalMs, String detail) {}

    static CorpusAction of(JsonNode json) {
        var name = new Name(json.path("op").asString(""), json.path("rsc").asString(""),
                json.path("node").asString(""), json.path("interval_ms").asLong(0),
                json.path("detail").asString(""));
        return new CorpusAction(json.path("id").asString(), name, json.path("pseudo").asBoolean(false));
    }

    /** Whether the action is executed, unlike a pseudo-action. */
    boolean isReal() {
        return !isPseudo;
    }

    /** Whether the action changes something, unlike monitors and notifications. */
    boolean isCore() {
        return isReal() && CORE.contains(name.operation());
    }
}
