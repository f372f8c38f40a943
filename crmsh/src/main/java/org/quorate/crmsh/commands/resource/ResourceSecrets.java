package org.quorate.crmsh.commands.resource;

import java.util.List;
import org.quorate.codec.ChangeReplies.SecretState;
import org.quorate.codec.ChangeReplies.SecretValue;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.model.text.Suggestion;

/** {@code resource secret}: parameters whose values only the nodes of the cluster can read. */
final class ResourceSecrets {

    private static final List<String> VERBS = List.of("set", "stash", "unstash", "delete", "show", "check");

    private final Session session;

    ResourceSecrets(Session session) {
        this.session = session;
    }

    void secret(Arguments arguments) {
        var verb = arguments.text(1);
        if (!VERBS.contains(verb)) {
            throw Refusal.usage("secret: expected set, stash, unstash, delete, show or check, got '" + verb
                    + "'" + Suggestion.hint(verb, VERBS));
        }
        boolean isSet = verb.equals("set");
        if (!isSet && arguments.size() > 3) {
            throw Refusal.usage("secret: " + verb + " takes no value");
        }
        var fields = Json.object().put("resource", arguments.text(0)).put("parameter", arguments.text(2))
                .put("do", verb);
        if (isSet) {
            fields.put("value", arguments.maybe(3).orElseGet(() -> askValue(arguments)));
        }
        var reply = session.api().post("/v1/resource/secret", fields);
        if (arguments.wantsJson()) {
            session.say(reply.value());
            return;
        }
        var name = arguments.text(2) + " of " + arguments.text(0);
        switch (verb) {
            case "show" -> printValue(name, reply.as(SecretValue.class));
            case "unstash" -> session.say(name + " is stored in the configuration as plain text");
            case "delete" -> {
                // A deletion prints nothing.
            }
            default -> printSealed(name, reply.as(SecretState.class));
        }
        session.waitIfAsked();
    }

    /** A value typed here appears in neither the process list nor the history. */
    private String askValue(Arguments arguments) {
        return session.askSecret("value of " + arguments.text(2) + ": ")
                .orElseThrow(() -> Refusal.usage("secret: the value is missing"));
    }

    private void printValue(String name, SecretValue reply) {
        session.say(reply.value());
        if (reply.isClear()) {
            session.screen().errorLine("warning: " + name + " is stored in the configuration as plain text");
        }
    }

    private void printSealed(String name, SecretState reply) {
        session.say(name + " is sealed; " + String.join(", ", reply.have())
                + " can read it");
        reply.unsafe()
                .forEach(why -> session.screen().errorLine("warning: others may read it too: " + why));
        var lack = reply.lack();
        if (!lack.isEmpty()) {
            session.screen().errorLine("warning: " + String.join(", ", lack)
                    + (lack.size() == 1 ? " does" : " do")
                    + " not have it yet: it is replicated before any resource starts there");
        }
    }
}
