package org.quorate.crmsh.commands.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.Api;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.history.PastApi;
import org.quorate.language.TextDiff;
import org.quorate.model.Configuration;
import org.quorate.model.Secrets;

/** The commands of {@code crm history} that show and compare the states in which transitions began. */
record PastInputs(Session session, HistoryScope scope, Subshell subshell) {

    List<ShellCommand> commands() {
        return List.of(ShellCommand.of("show", "<pe> [status]", Arity.of(1, 2), this::show).withJson(),
                ShellCommand.of("diff", "<pe> <pe> [status] [html]", Arity.of(2, 4), this::diff).withJson(),
                ShellCommand.of("wdiff", "<pe> <pe> [status]", Arity.of(2, 3), this::wordDiff).withJson(),
                ShellCommand.of("graph", "<pe> [<gtype> [<file> [<img_format>]]]", Arity.of(1, 4),
                        this::graph));
    }

    private String moment(String name) {
        return "index=" + new PastTransitions(session, scope).named(name).index();
    }

    private JsonAt get(String call, String name) {
        return name.equals(HistoryScope.LIVE) ? scope.present(call) : scope.get(call + "?" + moment(name));
    }

    private String status(String name) {
        return PastQueries.status(get("status", name));
    }

    private Configuration configuration(String name) {
        return PastQueries.configuration(get("cib", name));
    }

    private static void allow(List<String> words, String... known) {
        for (var word : words) {
            if (!List.of(known).contains(word)) {
                throw Refusal.usage("expected " + String.join(" or ", known) + ", got '" + word + "'");
            }
        }
    }

    private void show(Arguments words) {
        allow(words.from(1), "status");
        var name = words.text(0);
        if (words.wantsJson()) {
            session.sayHiding(get(words.has("status") ? "status" : "cib", name).value());
            return;
        }
        var text = words.has("status") ? status(name) : PastQueries.print(session, configuration(name));
        text.lines().forEach(session::sayConfiguration);
    }

    /** Secrets are masked here, because markup would hide their names from the mask. */
    private List<String> difference(Arguments words) {
        var lines = words.has("status")
                ? TextDiff.lines(status(words.text(0)), status(words.text(1)))
                : PastQueries.diff(session, configuration(words.text(0)), configuration(words.text(1)));
        return lines.stream().map(Secrets::inText).toList();
    }

    private void diff(Arguments words) {
        allow(words.from(2), "status", "html");
        var lines = difference(words);
        if (!words.has("html") || words.wantsJson()) {
            session.sayLines(words, "diff", lines);
            return;
        }
        session.say("<!DOCTYPE html><meta charset=\"utf-8\"><title>crm history diff</title><pre>");
        for (var line : lines) {
            var tag = line.startsWith("+") ? "ins" : line.startsWith("-") ? "del" : "span";
            session.say("<" + tag + ">" + line.replace("&", "&amp;").replace("<", "&lt;") + "</" + tag + ">");
        }
        session.say("</pre>");
    }

    /** Each added line is compared with a removed line before it that begins with the same word. */
    private void wordDiff(Arguments words) {
        allow(words.from(2), "status");
        if (words.wantsJson()) {
            diff(words);
            return;
        }
        var removed = new ArrayDeque<List<String>>();
        for (var line : difference(words)) {
            var own = List.of(line.substring(1).replaceFirst(" \\\\$", "").strip().split("\\s+", -1));
            if (line.startsWith("-")) {
                removed.add(own);
                continue;
            }
            boolean isAdded = line.startsWith("+");
            while (!removed.isEmpty() && !(isAdded && removed.element().getFirst().equals(own.getFirst()))) {
                session.say(marked(removed.remove(), List.of()));
            }
            session.say(marked(!isAdded ? own : removed.isEmpty() ? List.of() : removed.remove(), own));
        }
        removed.forEach(line -> session.say(marked(line, List.of())));
    }

    private static String marked(List<String> before, List<String> after) {
        var words = new ArrayList<String>();
        var rest = new ArrayDeque<>(after);
        for (var word : before) {
            while (rest.contains(word) && !rest.element().equals(word)) {
                words.add("{+" + rest.remove() + "+}");
            }
            words.add(rest.remove(word) ? word : "[-" + word + "-]");
        }
        rest.forEach(word -> words.add("{+" + word + "+}"));
        return String.join(" ", words).replace("+} {+", " ").replace("-] [-", " ");
    }

    private void graph(Arguments words) {
        var moment = words.text(0).equals(HistoryScope.LIVE) ? "" : moment(words.text(0));
        subshell.run(cluster -> {
            var source = scope.report().map(Api.class::cast).orElse(cluster);
            return moment.isEmpty() ? source : new PastApi(source, moment);
        }, Stream.concat(Stream.of("configure", "graph"), words.from(1).stream()).toList());
    }
}
