package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.quorate.crmsh.commands.ra.AgentChecks;
import org.quorate.crmsh.commands.session.Editor;
import org.quorate.crmsh.commands.session.Preference;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.crmsh.lint.Lint;
import org.quorate.language.Parsed;
import org.quorate.language.ProblemLocator;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.validation.Validation;

/** Holds the shell's {@link Workspace}, checks edits before staging them, and commits them. */
public final class Staging {

    private final Session session;
    private Optional<Workspace> workspace = Optional.empty();
    /** With {@code -w}, a resource that fails to start is an error after {@code load}, else a warning. */
    private boolean mustRun;
    /** The text from the editor. It is saved if the commit fails, so that the user need not retype it. */
    private String editedText = "";

    public Staging(Session session) {
        this.session = session;
    }

    /** Prints the plan for edits of the current configuration and commits them; false if there are none. */
    public static boolean commitAtOnce(Session session,
            Function<Configuration, List<ConfigurationEdit>> edits,
            String message) {
        var staging = new Staging(session);
        staging.workspace().stage(edits.apply(staging.workspace().now()));
        if (!staging.isChanged()) {
            return false;
        }
        staging.expectToRun();
        staging.announce();
        staging.commit(false, message);
        return true;
    }

    public Workspace workspace() {
        if (workspace.isEmpty()) {
            workspace = Optional.of(Workspace.open(session));
        }
        return workspace.get();
    }

    /** The configuration with the staged changes. */
    public Configuration now() {
        return workspace().now();
    }

    public boolean isChanged() {
        return workspace.filter(Workspace::isChanged).isPresent();
    }

    /** Makes each command start from the latest configuration while nothing is staged. */
    List<ShellCommand> onLatest(List<ShellCommand> commands) {
        return commands.stream()
                .map(command -> new ShellCommand(command.name(), command.aliases(), command.usage(),
                        command.arity(), arguments -> {
                            if (!isChanged()) {
                                discard();
                            }
                            command.action().run(arguments);
                        }))
                .toList();
    }

    void discard() {
        workspace = Optional.empty();
        mustRun = false;
        editedText = "";
    }

    void expectToRun() {
        mustRun = true;
    }

    void rememberEdited(String text) {
        editedText = text;
    }

    boolean isForced() {
        return session.options().has(ShellOptions.Flag.FORCE);
    }

    /** Stages edits whose primitives fit their agents. They may name objects that are defined later. */
    void stage(List<ConfigurationEdit> edits) {
        var problems = new ArrayList<>(agentProblems(edits));
        if (!problems.isEmpty()) {
            problems.addAll(Validation.problems(workspace().after(edits)));
            throw Refusal.of(problems);
        }
        workspace().stage(edits);
    }

    /** Stages edits only if they add no agent or validation problem, unless forced. */
    void stageValid(List<ConfigurationEdit> edits, UnaryOperator<Problem> located) {
        var problems = new ArrayList<>(agentProblems(edits));
        if (!isForced()) {
            problems.addAll(Validation.problems(workspace().after(edits)));
            problems.removeAll(Validation.problems(now()));
        }
        if (!problems.isEmpty()) {
            throw Refusal.of(ProblemLocator.inOrder(problems.stream().map(located).toList()));
        }
        workspace().stage(edits);
    }

    /** Checks the edited primitives against their agents, as check-frequency and check-mode specify. */
    List<Problem> agentProblems(List<ConfigurationEdit> edits) {
        if (isForced() || !session.preferences().get(Preference.CHECK_FREQUENCY).equals("always")) {
            return List.of();
        }
        var problems = new AgentChecks(session.agents()).problems(edits);
        if (session.preferences().get(Preference.CHECK_MODE).equals("relaxed")) {
            session.warn(problems);
            return List.of();
        }
        return problems;
    }

    /** Prints new lint findings and the plan. Returns true if either calls for confirmation. */
    public boolean announce() {
        var mistakes = Lint.added(workspace().base(), now(), LintCommand.MACHINE);
        session.warn(mistakes);
        return CommitPlan.tell(session, workspace()) || !mistakes.isEmpty();
    }

    /** The changes stay staged if the commit is refused. */
    public void commit(boolean isForced, String message) {
        workspace().commit(isForced || isForced(), message);
        boolean failureIsError = mustRun;
        discard();
        if (failureIsError) {
            session.waitIfAsked();
        } else {
            session.warn(session.waitAndListFailures());
        }
    }

    /** Commits without asking, at the end of a single command or of a script. Nothing stays staged. */
    void finish() {
        try {
            if (isChanged()) {
                announce();
                commit(false, workspace().message());
            }
        } finally {
            if (isChanged() && !editedText.isEmpty()) {
                new Editor(session).keep(editedText);
            }
            discard();
        }
    }

    /** Only a CIB file lists all of its nodes. A cluster and its shadows may have more. */
    Parsed forTarget(Parsed parsed) {
        return session.place().cib().isPresent() ? parsed.onFile(now()) : parsed;
    }
}
