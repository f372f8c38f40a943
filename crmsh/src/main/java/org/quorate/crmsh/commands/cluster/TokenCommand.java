package org.quorate.crmsh.commands.cluster;

import java.util.stream.Stream;
import org.quorate.codec.ClusterReplies.JoinLine;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.history.TimeWords;

/** {@code cluster token}: prints the line with which one more machine joins. */
final class TokenCommand {

    private static final String ARBITER = "--arbiter";

    private TokenCommand() {}

    static void run(Session session, Arguments arguments) {
        var fields = Json.object();
        var rest = arguments.without(ARBITER);
        if (rest.size() > 1 || rest.texts().stream().anyMatch(word -> word.startsWith("-"))) {
            throw Refusal.usage("token: expected a time such as 10min, or " + ARBITER + ", got '"
                    + rest.texts().getLast() + "'");
        }
        rest.maybe(0).ifPresent(life -> fields.put("life", life));
        if (arguments.has(ARBITER)) {
            fields.put("arbiter", true);
        }
        if (arguments.wantsJson()) {
            session.say(session.api().ask("/v1/cluster/token", fields).value());
        } else {
            print(session, 1, fields);
        }
    }

    static void print(Session session, int count, Json.Fields fields) {
        var made = Stream.generate(() -> session.api().ask("/v1/cluster/token", fields).as(JoinLine.class))
                .limit(count)
                .toList();
        boolean isForArbiter = made.getFirst().isArbiter();
        session.say("Paste " + (count == 1 ? "this line on the" : "one of these lines on each")
                + (isForArbiter ? " new arbiter:" : " new machine, with --arbiter if it is only to vote:"));
        made.forEach(one -> session.say(
                "  " + Hosts.line("crm", "cluster", "join", one.host(), "--token", one.token())
                        + (isForArbiter ? " " + ARBITER : "")));
        session.say("A line works once, "
                + "until " + TimeWords.local().text(made.getFirst().until())
                        .replaceFirst("\\.\\d+$", "")
                + ". For more: crm cluster token");
    }
}
