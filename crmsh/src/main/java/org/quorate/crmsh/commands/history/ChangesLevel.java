package org.quorate.crmsh.commands.history;

import java.util.List;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.HistoryJson;
import org.quorate.codec.HistoryReplies.PastCommits;
import org.quorate.codec.Json;
import org.quorate.codec.Reversal;
import org.quorate.crmsh.commands.configure.Staging;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.crmsh.history.HistoryText;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.history.ConfigurationVersion;
import org.quorate.language.Printer;
import org.quorate.model.Configuration;
import org.quorate.model.edit.Difference;
import org.quorate.model.text.Suggestion;

/** {@code crm changes}: the commits of the configuration. */
public final class ChangesLevel implements Level {

    private final Session session;

    public ChangesLevel(Session session) {
        this.session = session;
    }

    @Override
    public String name() {
        return "changes";
    }

    @Override
    public List<ShellCommand> commands() {
        return List.of(ShellCommand.of("list", "[<id> ...]", Arity.ANY, this::list).withJson().alias("log"),
                ShellCommand.of("show", "[<number> [full]]", Arity.of(0, 2), this::show).withJson(),
                ShellCommand.of("diff", "<number> [<number>]", Arity.of(1, 2), this::diff).withJson(),
                ShellCommand.of("blame", "<id>", Arity.of(1, 1), this::blame).withJson(),
                ShellCommand.of("undo", "<number> [force]", Arity.of(1, 2), this::undo).alias("revert"));
    }

    /** Newest first. */
    private List<ConfigurationVersion> versions() {
        return PastQueries.get(session, "changes").as(PastCommits.class).changes();
    }

    private Configuration content(long version) {
        return PastQueries.configuration(PastQueries.get(session, "version?number=" + version));
    }

    private static long number(String word) {
        return PastQueries.number(word, "a version; see: crm changes list");
    }

    /** The commit that the first argument names; by default the newest. */
    private ConfigurationVersion named(Arguments arguments) {
        var wanted = arguments.maybe(0).map(ChangesLevel::number);
        var all = versions();
        if (all.isEmpty()) {
            throw Refusal.because("nothing has been committed yet");
        }
        long number = wanted.orElse(all.getFirst().version());
        return all.stream().filter(each -> each.version() == number).findFirst()
                .orElseThrow(() -> Refusal.because("there is no version " + number + " on this node; it has "
                        + all.getLast().version() + " to " + all.getFirst().version()));
    }

    private static boolean endsWith(Arguments arguments, String word) {
        if (arguments.size() == 2 && !arguments.text(1).equals(word)) {
            throw Refusal.usage("expected '" + word + "' or nothing, got '" + arguments.text(1) + "'");
        }
        return arguments.size() == 2;
    }

    private void list(Arguments arguments) {
        var all = versions();
        var known = all.stream().flatMap(version -> version.objects().stream()).distinct().toList();
        for (var id : arguments.texts()) {
            if (!known.contains(id)) {
                throw Refusal.because("no recorded commit changed '" + id + "'" + Suggestion.hint(id, known));
            }
        }
        var chosen = all.stream()
                .filter(each -> arguments.size() == 0 || each.objects().stream().anyMatch(arguments::has))
                .toList();
        if (arguments.wantsJson()) {
            session.sayHiding(Json.object().put("changes", Json.list(chosen, HistoryJson::json)).done());
        } else {
            chosen.stream().map(new HistoryText(TimeWords.local())::line).forEach(session::sayConfiguration);
        }
    }

    private void show(Arguments arguments) {
        boolean isFull = endsWith(arguments, "full");
        var version = named(arguments);
        if (arguments.wantsJson()) {
            var after = content(version.version());
            var fields = Json.object().putAll(HistoryJson.json(version));
            session.sayHiding((isFull
                    ? fields.putAll(ConfigurationJson.reply(after))
                    : fields.put("diff",
                            Json.texts(PastQueries.diff(session, content(version.version() - 1), after))))
                    .done());
            return;
        }
        if (isFull) {
            PastQueries.print(session, content(version.version())).lines().forEach(session::sayConfiguration);
            return;
        }
        session.say("Version: " + version.version());
        session.say("Author:  " + HistoryText.author(version));
        session.say("Time:    " + TimeWords.local().text(version.at()));
        session.say("Message: " + version.message() + "\n");
        var after = content(version.version());
        PastQueries.diff(session, content(version.version() - 1), after).forEach(session::sayConfiguration);
    }

    private void diff(Arguments arguments) {
        long from = number(arguments.text(0));
        var to = arguments.maybe(1).map(ChangesLevel::number).map(this::content)
                .orElseGet(() -> Workspace.read(session).configuration());
        session.sayLines(arguments, "diff", PastQueries.diff(session, content(from), to));
    }

    private void blame(Arguments arguments) {
        var blame = new Blame(new Printer(session.agents()), versions(), this::content);
        if (arguments.wantsJson()) {
            session.sayHiding(Json.object().put("lines", blame.json(arguments.text(0))).done());
        } else {
            blame.lines(arguments.text(0)).forEach(session::sayConfiguration);
        }
    }

    private void undo(Arguments arguments) {
        boolean isForced = endsWith(arguments, "force") || session.options().has(ShellOptions.Flag.FORCE);
        var version = named(arguments);
        long number = version.version();
        var after = contentToUndo(version, number);
        var before = contentToUndo(version, number - 1);
        if (before.equals(after) && !version.objects().isEmpty()) {
            throw Refusal.because("cannot undo " + number + ": it changed only what is masked for you, such "
                    + "as a password; that needs the right admin");
        }
        var message = "undo " + number + ": "
                + (session.options().message().isEmpty() ? version.message() : session.options().message());
        boolean isCommitted = Staging.commitAtOnce(session, now -> {
            var reversed = Reversal.of(before, after, now);
            if (!reversed.conflicts().isEmpty() && !isForced) {
                throw Refusal.because("cannot undo " + number + ": later commits also changed "
                        + String.join(", ", reversed.conflicts()) + "\n  see them:       crm changes diff "
                        + number + "\n  overwrite them: crm changes undo " + number + " force");
            }
            PastQueries.diff(session, now, reversed.configuration()).forEach(session::sayConfiguration);
            return Difference.between(now, reversed.configuration());
        }, message);
        session.say(isCommitted
                ? "version " + number + " is undone"
                : "nothing to undo: what version " + number + " changed is no longer in force");
    }

    private Configuration contentToUndo(ConfigurationVersion undone, long version) {
        try {
            return content(version);
        } catch (Refusal refusal) {
            throw Refusal.because("cannot undo " + undone.version() + ": " + refusal.getMessage());
        }
    }
}
