package org.quorate.crmsh.commands.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.quorate.codec.ChangeReplies.Version;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.history.PastApi;
import org.quorate.crmsh.history.TimeWords;

/** {@code crm at TIME COMMAND}: runs a read-only command against the state at an earlier time. */
public record AtCommand(Session session, Subshell subshell) {

    private static final String USAGE = "<time> status|configure show|resource why [<argument> ...]";
    /** Other commands are refused before they run, because some act without asking the daemon. */
    private static final Map<String, List<String>> READING = Map.of("status", List.of(), "configure",
            List.of("show", "save", "get_property", "graph"), "resource",
            List.of("why", "status", "locate", "constraints"));
    /** A time may be typed without quotes, as in {@code 5 min ago}. */
    private static final int MOST_TIME_WORDS = 3;

    public ShellCommand command() {
        return ShellCommand.of("at", USAGE, ShellCommand.Arity.atLeast(2), this::run);
    }

    private void run(Arguments arguments) {
        var all = arguments.texts();
        int count = Math.min(MOST_TIME_WORDS, all.size() - 1);
        while (count > 1 && TimeWords.local().parse(String.join(" ", all.subList(0, count))).isEmpty()) {
            count--;
        }
        var at = PastQueries.time(String.join(" ", all.subList(0, count)));
        var words = new ArrayList<>(arguments.from(count));
        var below = READING.getOrDefault(complete(words, 0, READING.keySet()), List.of());
        if (!below.isEmpty()) {
            complete(words, 1, below);
        }
        long version = PastQueries.get(session, "cib?at=" + at).as(Version.class).version();
        session.screen()
                .errorLine("as of " + TimeWords.local().text(at) + ", configuration " + version + ":");
        subshell.run(cluster -> new PastApi(cluster, "at=" + at), words);
    }

    /** Expands an abbreviation to the full name. */
    private static String complete(List<String> words, int index, Collection<String> names) {
        var found = names.stream().filter(name -> index < words.size() && name.startsWith(words.get(index)))
                .toList();
        if (found.size() != 1 || words.contains("--watch")) {
            throw Refusal.usage("'" + String.join(" ", words) + "' cannot be run in the past; usage: crm at "
                    + USAGE);
        }
        words.set(index, found.getFirst());
        return found.getFirst();
    }
}
