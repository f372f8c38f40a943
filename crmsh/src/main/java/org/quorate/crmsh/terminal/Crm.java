package org.quorate.crmsh.terminal;

import java.io.IOException;
import java.util.List;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.RootLevel;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.language.Lexer;
import org.quorate.model.Release;
import org.quorate.model.text.Printable;

/**
 * The operator's shell, {@code crm}: one command given as arguments, a file or standard input of commands, or
 * a prompt. The code that reads a keyboard is loaded only for the prompt, because the others should start
 * fast.
 */
public final class Crm {

    private Crm() {}

    /** Exit codes: 0 done, 1 refused or failed, 2 usage, 3 no quorum. */
    public static void main(String[] arguments) {
        try (var screen = new PlainScreen(System.getenv())) {
            ExitStatus status;
            try {
                status = run(List.of(arguments), screen);
            } catch (IOException e) {
                screen.errorLine("error: " + e.getMessage());
                status = ExitStatus.REFUSED;
            }
            screen.flush();
            // Do not wait for threads that a library may have left running.
            Runtime.getRuntime().halt(status.code());
        }
    }

    private static ExitStatus run(List<String> arguments, PlainScreen screen) throws IOException {
        var lost = arguments.stream().filter(Printable::hasLostBytes).findFirst();
        if (lost.isPresent()) {
            screen.errorLine("error: '" + lost.get().replace(Printable.UNDECODABLE, '?')
                    + "' holds characters that the locale lacks; set LC_ALL to an installed one that ends in "
                    + "UTF-8 (locale -a lists them)");
            return ExitStatus.USAGE;
        }
        if (arguments.size() == 2 && arguments.getFirst().equals("--compgen")) {
            return BashCompletion.run(arguments.getLast(), screen);
        }
        var parsed = CommandLine.parse(arguments);
        // Handled before the switch: the JVM's first pattern switch takes longer than a short command.
        if (parsed instanceof CommandLine.Result.Run(var line)) {
            return run(line, screen);
        }
        return switch (parsed) {
            case CommandLine.Result.Wrong(var message) -> {
                screen.errorLine("error: " + message);
                yield ExitStatus.USAGE;
            }
            case CommandLine.Result.ShowVersion() -> {
                screen.line("crm " + Release.VERSION);
                yield ExitStatus.DONE;
            }
            case CommandLine.Result.Run run -> run(run.line(), screen);
        };
    }

    private static ExitStatus run(CommandLine line, PlainScreen screen) throws IOException {
        screen.setColours(line.colours());
        boolean isPrompt = line.script().isEmpty() && screen.isKeyboard()
                && (line.words().isEmpty() || isLevel(line.words()));
        var place = DaemonPlace.find(line.options().settingsFile(), line.options().socketFile(),
                System.getenv()).at(line.remote());
        if (isPrompt) {
            return new Prompt(line, place, screen).run();
        }
        boolean isOneShot = !line.words().isEmpty();
        try (var session = new Session(screen, line.options(), place)) {
            var shell = new Shell(session);
            var status = useShadow(line, shell);
            if (status != ExitStatus.DONE) {
                return status;
            }
            if (isOneShot) {
                status = shell.run(Lexer.words(line.words()));
            }
            if (!isOneShot || shell.isBelowRoot()) {
                status = status.and(shell.runFile(line.script().isEmpty() ? "-" : line.script()));
            }
            return status.and(shell.leave());
        }
    }

    /** Selects the shadow CIB of {@code -c} and the history source of {@code -H}. */
    static ExitStatus useShadow(CommandLine line, Shell shell) {
        var status = line.shadow().isEmpty()
                ? ExitStatus.DONE
                : shell.run(Lexer.words(List.of("cib", "use", line.shadow())));
        return line.history().isEmpty()
                ? status
                : status.and(shell.run(Lexer.words(List.of("history", "source", line.history()))));
    }

    /** A level name alone, as in {@code crm configure}, opens the prompt in that level. */
    private static boolean isLevel(List<String> words) {
        return words.size() == 1 && RootLevel.isLevel(words.getFirst());
    }
}
