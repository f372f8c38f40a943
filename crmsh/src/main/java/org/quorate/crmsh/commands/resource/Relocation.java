package org.quorate.crmsh.commands.resource;

import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.model.text.OptionParser;

/**
 * The arguments of {@code move} and {@code ban} after the resource. Each is empty if it was not given.
 *
 * @param from the start, in ISO 8601
 * @param until the end, in ISO 8601
 */
record Relocation(String node, String from, String until) {

    static Relocation parse(Arguments arguments, List<String> nodes, ZonedDateTime now) {
        var options = arguments.options(new OptionParser().value("at"));
        var words = new ArrayList<>(options.words().stream().skip(1).toList());
        // crmsh demands "force" when no node is named. It is not needed here.
        words.removeIf(word -> word.equals("force") && !nodes.contains(word));
        if (words.size() > 2 || arguments.text(0).startsWith("-")) {
            throw Refusal.usage(arguments.command() + ": expected <rsc> [<node>] [<lifetime>], got '"
                    + String.join(" ", arguments.texts()) + "'");
        }
        var node = "";
        if (words.size() == 2 || (words.size() == 1
                && (nodes.contains(words.getFirst()) || !isLifetime(words.getFirst(), now)))) {
            node = words.removeFirst();
            KnownNames.check("node", node, nodes);
        }
        var start = options.text("at").map(word -> MoveTimes.start(now, word));
        var end = words.stream().findFirst()
                .map(word -> MoveTimes.after(start.orElse(now), word)
                        .orElseThrow(() -> Refusal.usage(arguments.command() + ": '" + word
                                + "' is not a lifetime, such as PT5M, P1D or 5min")));
        return new Relocation(node, start.map(MoveTimes::text).orElse(""),
                end.map(MoveTimes::text).orElse(""));
    }

    /** A bare number in the node's position is more likely a mistyped node than a lifetime in seconds. */
    private static boolean isLifetime(String word, ZonedDateTime now) {
        return !word.matches("\\d+") && MoveTimes.after(now, word).isPresent();
    }

    Relocation to(String other) {
        return new Relocation(other, from, until);
    }

    /** The part of a {@code location} statement after the resource. */
    String preference(String score, String role) {
        if (from.isEmpty() && until.isEmpty()) {
            return " role=" + role + " " + score + ": " + node;
        }
        return " rule " + (role.equals("Started") ? "" : "$role=" + role + " ") + score + ": #uname eq "
                + node
                + (from.isEmpty() ? "" : " and date gt " + from)
                + (until.isEmpty() ? "" : " and date lt " + until);
    }

    /** The times, as the end of a sentence. */
    String times() {
        return (from.isEmpty() ? "" : " from " + from) + (until.isEmpty() ? "" : " until " + until);
    }
}
