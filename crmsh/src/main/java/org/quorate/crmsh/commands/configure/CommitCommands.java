package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.codec.ChangeReplies.Verified;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Keywords;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.lint.Lint;
import org.quorate.model.Problem;

/** The commands of {@code configure} that end a change: verify, commit and refresh. */
final class CommitCommands {

    /** The maximum number of times a question is asked if the answers are not understood. */
    private static final int QUESTIONS = 3;
    private static final int FORBIDDEN = 403;

    private final Session session;
    private final Staging staging;

    CommitCommands(Session session, Staging staging) {
        this.session = session;
        this.staging = staging;
    }

    List<ShellCommand> commands() {
        return List.of(ShellCommand.of("verify", "", Arity.NONE, _ -> verify()),
                ShellCommand.of("commit", "[force] [replace] [-m <message>]", Arity.ANY, this::commit),
                ShellCommand.of("refresh", "[keep]", Arity.of(0, 1), this::refresh));
    }

    void verify() {
        var asked = session.api().tryAsk("/v1/verify", changes().put("everywhere", true));
        // Only an administrator may have the agents of the nodes run with changed parameters.
        var reply = asked instanceof CallResult.Refused(var status, _) && status == FORBIDDEN
                ? session.api().ask("/v1/verify", changes())
                : session.api().accept(asked);
        var verified = reply.as(Verified.class);
        session.warn(verified.warnings());
        session.warn(Lint.findings(staging.now(), LintCommand.MACHINE));
        refuseProblems(verified);
    }

    private Json.Fields changes() {
        return staging.isChanged()
                ? Json.object().put("edits", ConfigurationJson.editsJson(staging.workspace().edits()))
                        .putUnlessEmpty("force", Json.of(staging.isForced()))
                : Json.object();
    }

    private static void refuseProblems(Verified verified) {
        if (!verified.problems().isEmpty()) {
            throw Refusal.of(verified.problems());
        }
    }

    private void commit(Arguments arguments) {
        var words = new ArrayList<>(arguments.texts());
        var message = takeMessage(words);
        Keywords.check("commit", words, List.of("force", "replace"));
        boolean othersCommitted = staging.workspace().isChanged() && staging.workspace().mergeLatest();
        if (!staging.isChanged()) {
            session.say("apparently there is nothing to commit");
            return;
        }
        if (othersCommitted && words.contains("replace")) {
            throw Refusal.because("commit replace: the configuration has changed meanwhile;"
                    + " look at it with 'show', then commit again");
        }
        if (session.isAtPrompt() && !words.contains("force")) {
            confirm();
        } else {
            staging.announce();
        }
        staging.commit(words.contains("force"), message.orElseGet(staging.workspace()::message));
    }

    private static Optional<String> takeMessage(List<String> words) {
        int at = Math.max(words.indexOf("-m"), words.indexOf("--message"));
        if (at < 0) {
            return Optional.empty();
        }
        if (at == words.size() - 1 || words.get(at + 1).isBlank()) {
            throw Refusal.usage("commit: the message is missing, as in: commit -m \"move web to n2\"");
        }
        words.remove(at);
        return Optional.of(words.remove(at));
    }

    private void confirm() {
        var reply = session.api().ask("/v1/verify", changes()).as(Verified.class);
        refuseProblems(reply);
        var warnings = reply.warnings();
        session.warn(warnings);
        if ((staging.announce() || !warnings.isEmpty())
                && !session.confirms("Do you still want to commit?")) {
            throw Refusal.because("not committed");
        }
    }

    private void refresh(Arguments arguments) {
        Keywords.check("refresh", arguments.texts(), List.of("keep"));
        if (arguments.has("keep")) {
            session.warn(staging.workspace().overrideLatest().stream()
                    .map(what -> new Problem(what, "your version replaces someone else's change; see: diff"))
                    .toList());
        } else {
            staging.discard();
        }
    }

    /** Asks whether to commit the staged changes. Returns false if the user wants to stay in the level. */
    boolean askBeforeLeaving() {
        new ShowCommands(session, staging).changes().forEach(session::sayConfiguration);
        staging.announce();
        for (int i = 0; i < QUESTIONS; i++) {
            var answer = session.screen()
                    .ask("These changes are not committed. Commit them? (yes/no/cancel) ")
                    .orElse("cancel").strip().toLowerCase(Locale.ROOT);
            switch (answer) {
                case "y", "yes" -> {
                    staging.commit(false, staging.workspace().message());
                    return true;
                }
                case "n", "no" -> {
                    staging.discard();
                    return true;
                }
                case "c", "cancel", "" -> {
                    return false;
                }
                default -> session.screen().errorLine("'" + answer
                        + "' is not a valid answer; yes commits, no throws the changes away, cancel keeps "
                        + "them here");
            }
        }
        return false;
    }
}
