package org.quorate.crmsh.commands.cluster;

import java.time.Duration;
import java.util.List;
import org.quorate.codec.ClusterReplies.KeysRotated;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.model.Problem;

/** {@code cluster rotate-keys} and {@code restrict-arbiter}. */
final class KeyCommands {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Session session;

    KeyCommands(Session session) {
        this.session = session;
    }

    List<ShellCommand> commands() {
        return List.of(
                ShellCommand.of("rotate-keys", "", Arity.NONE, words -> rotate(words, Json.object()))
                        .withJson(),
                ShellCommand.of("restrict-arbiter", "", Arity.NONE,
                        words -> rotate(words, Json.object().put("restrict", true))).withJson());
    }

    private void rotate(Arguments arguments, Json.Fields request) {
        if (session.isAtPrompt() && !session.confirms("Unused join tokens and the keys in the cluster's "
                + "setup folder stop working. Go on?")) {
            throw Refusal.because("nothing was done");
        }
        var said = session.api().accept(session.api().tryPost("/v1/cluster/keys", request, LIMIT));
        if (arguments.wantsJson()) {
            session.say(said.value());
            return;
        }
        var rotated = said.as(KeysRotated.class);
        session.say("the CA, the heartbeat keys and the sealing key are new "
                + "(generation " + rotated.generation()
                + ")");
        rotated.restricted().forEach(arbiter -> session.say(arbiter + " is a restricted "
                + "arbiter"));
        if (rotated.sealed() > 0) {
            session.say("sealed again: " + rotated.sealed() + ". Whoever had the old keys may know these "
                    + "values; if that matters, change them: crm resource secret");
        }
        session.warn(rotated.open().stream().map(open -> new Problem("keys", open)).toList());
    }
}
