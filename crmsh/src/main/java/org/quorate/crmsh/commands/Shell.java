package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.quorate.codec.CodecException;
import org.quorate.crmsh.commands.Vocabulary.Meaning;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.NamedFiles;
import org.quorate.crmsh.commands.session.Preference;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.language.Lexer;
import org.quorate.language.Token;
import org.quorate.model.text.Printable;

/**
 * Interprets command lines: resolves the level and the command, runs the command and prints any error. A
 * level's name alone enters that level. Followed by a command, it runs the command there and returns.
 */
public final class Shell {

    /** The switch for crmsh's own regression tests. Scripts may contain it; it is ignored. */
    private static final String REGRESSION_MODE = "_regtest";

    private final Session session;
    private final RootLevel root;
    private final LevelPath path;
    /** Explains the current line's subsequence matches if it fails, because they may be typos. */
    private final List<String> abbreviationNotes = new ArrayList<>();
    private boolean hasEnded;
    /** The line of a batch file that is running; empty outside a batch. */
    private List<Token> batchLine = List.of();

    public Shell(Session session) {
        this.session = session;
        this.root = new RootLevel(this);
        this.path = new LevelPath(root);
    }

    public Session session() {
        return session;
    }

    /** Whether a level has been entered and not yet left. */
    boolean isIn(String name) {
        return path.contains(name);
    }

    boolean isInBatch() {
        return !batchLine.isEmpty();
    }

    public boolean hasEnded() {
        return hasEnded;
    }

    /** The current level. */
    public Level level() {
        return path.current();
    }

    /** The level of that name. */
    public Level level(String name) {
        return path.level(name);
    }

    /** The full name of the command or level that a word means; empty if it is unknown or ambiguous. */
    public Optional<String> resolve(String level, String word) {
        try {
            return new Vocabulary(level.isEmpty() ? root : level(level), root).find(word).map(Meaning::name);
        } catch (Refusal ambiguous) {
            return Optional.empty();
        }
    }

    public RootLevel root() {
        return root;
    }

    /** Whether the shell is in a level other than the root. */
    public boolean isBelowRoot() {
        return path.isBelowRoot();
    }

    /** Runs a batch file, or standard input for {@code -}. Each error names its line. */
    public ExitStatus runFile(String file) {
        try {
            return runEach(NamedFiles.read(file), line -> {
                batchLine = line;
                return run(line);
            });
        } catch (Refusal refusal) {
            return reported(refusal);
        } finally {
            batchLine = List.of();
        }
    }

    /** Runs every line of a text, continuing after errors. */
    public ExitStatus runAll(String text) {
        if (Printable.hasLostBytes(text)) {
            session.screen().errorLine("error: that line " + Session.NOT_UTF_8);
            return ExitStatus.USAGE;
        }
        return runEach(text, this::run);
    }

    private ExitStatus runEach(String text, Function<List<Token>, ExitStatus> runner) {
        var lexed = Lexer.lex(text);
        var status = ExitStatus.DONE;
        for (var problem : lexed.problems()) {
            session.screen().errorLine("error: " + problem);
            status = ExitStatus.USAGE;
        }
        for (var line : lexed.lines()) {
            if (!hasEnded) {
                status = status.and(runner.apply(line));
            }
        }
        return status;
    }

    /** Runs one line; an empty one does nothing. */
    public ExitStatus run(List<Token> words) {
        if (words.isEmpty()) {
            return ExitStatus.DONE;
        }
        return guarded(() -> {
            session.startLine("crm " + prefix() + words.stream().map(Token::text)
                    .collect(Collectors.joining(" ")));
            interpret(level(), words);
        });
    }

    /** Runs a line on behalf of another command. A failure is thrown as a {@link Refusal}. */
    void runAtRoot(List<Token> words) {
        interpret(root, words);
    }

    private String prefix() {
        return isBelowRoot() ? level().name() + " " : "";
    }

    /** Leaves every level. Staged changes are committed; at the prompt the user is asked first. */
    public ExitStatus leave() {
        return guarded(this::quit);
    }

    /** Ends the shell immediately and discards staged changes. */
    public void abandon() {
        hasEnded = true;
    }

    private ExitStatus guarded(Runnable work) {
        try {
            work.run();
            return ExitStatus.DONE;
        } catch (Refusal refusal) {
            return reported(refusal);
        } catch (CodecException e) {
            return reported(Refusal.because("the daemon's answer is not understood: " + e.getMessage()
                    + "; are crm and quorated the same version?"));
        } finally {
            abbreviationNotes.clear();
        }
    }

    private ExitStatus reported(Refusal refusal) {
        refusal.lines().forEach(line -> session.screen().errorLine("error: " + numbered(line)));
        if (!refusal.lines().isEmpty()) {
            abbreviationNotes.forEach(note -> session.screen().errorLine("note: " + numbered(note)));
        }
        return refusal.status();
    }

    /** Adds the line number in a batch, unless the message already points into that line. */
    private String numbered(String message) {
        return !isInBatch()
                || batchLine.stream().anyMatch(word -> message.startsWith("line " + word.line() + ","))
                        ? message
                        : "line " + batchLine.getFirst().line() + ": " + message;
    }

    private void interpret(Level level, List<Token> words) {
        var word = words.getFirst();
        var rest = words.subList(1, words.size());
        if (word.text().equals("crm") && !rest.isEmpty()) {
            // The line was pasted from a system shell.
            interpret(level, rest);
            return;
        }
        if (word.text().equals(REGRESSION_MODE)) {
            return;
        }
        var vocabulary = new Vocabulary(level, root);
        var meaning = vocabulary.meaning(word.text());
        if (vocabulary.isSubsequenceMatch(word.text())) {
            abbreviationNotes
                    .add("'" + word.text() + "' was read as an abbreviation of '" + meaning.name() + "'");
        }
        // Not a switch: the JVM's first pattern switch takes longer than a short command.
        if (meaning instanceof Meaning.Run(var owner, var command)) {
            execute(owner, command, command.arguments(word, rest));
        } else if (meaning instanceof Meaning.Enter(var name)) {
            enter(level(name), rest);
        } else if (meaning instanceof Meaning.BuiltIn(var name)) {
            builtIn(name, new Arguments(word, rest).texts());
        }
    }

    private void execute(Level level, ShellCommand command, Arguments arguments) {
        if (arguments.size() > 0 && arguments.text(arguments.size() - 1).equals("--help")) {
            help(level, List.of(command.name()));
            return;
        }
        if (!command.arity().allows(arguments.size())) {
            var usage = (command.name() + " " + command.usage()).strip();
            throw Refusal.usage("usage: crm " + (level == root ? "" : level.name() + " ")
                    + new Manual().usage(level.name(), command.name()).orElse(usage));
        }
        LocalCommands.refuseIfRemote(session, level, command);
        if (LongOutput.isOf(level, command)) {
            paged(() -> command.action().run(arguments));
        } else {
            command.action().run(arguments);
        }
    }

    private void paged(Runnable work) {
        if (isInBatch()) {
            work.run();
        } else {
            session.screen().paged(session.preferences().get(Preference.PAGER), work);
        }
    }

    /** Without words the shell stays in the level. With words it runs them there and comes back. */
    private void enter(Level other, List<Token> words) {
        if (words.isEmpty()) {
            path.enter(other);
        } else {
            path.visit(other, () -> interpret(other, words));
        }
    }

    private void builtIn(String name, List<String> words) {
        if (!words.isEmpty() && !name.equals("help") && !name.equals("cd")) {
            throw Refusal.usage(name + " takes no arguments");
        }
        switch (name) {
            case "help" -> help(level(), words);
            case "cd" -> path.cd(words.isEmpty() ? "/" : words.getFirst());
            case "ls" -> new Vocabulary(level(), root).names().forEach(session::say);
            case "up" -> path.up();
            default -> quit();
        }
    }

    private void help(Level level, List<String> topic) {
        paged(() -> session.sayPainted(new Help(this).on(level, topic)));
    }

    private void quit() {
        hasEnded = path.upToRoot();
    }

    /** The prompt text, such as {@code crm(live/n1)configure# }. */
    public String prompt(Optional<String> node) {
        return "crm(" + session.shadow().orElse("live") + node.map(name -> "/" + name).orElse("") + ")"
                + level().name() + "# ";
    }
}
