package org.quorate.crmsh.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.jline.reader.EndOfFileException;
import org.jline.reader.History;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.StateFolder;
import org.quorate.crmsh.commands.LiveKnowledge;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.language.Lexer;

/** The interactive prompt: reads and runs lines until the user quits. */
final class Prompt {

    private static final int HISTORY_LINES = 2000;
    /** The fallback for a terminal that reports no size. */
    private static final Size USUAL_SIZE = new Size(80, 24);

    private final CommandLine line;
    private final DaemonPlace place;
    private final PlainScreen plain;
    private final Interruption interruption = new Interruption();
    private boolean wasAtEnd;

    Prompt(CommandLine line, DaemonPlace place, PlainScreen plain) {
        this.line = line;
        this.place = place;
        this.plain = plain;
    }

    ExitStatus run() throws IOException {
        // jline's JNI provider would unpack a library into /tmp at each start, and leave it there.
        var builder = TerminalBuilder.builder().system(true).dumb(true).jni(false).jna(false).jansi(false);
        try (var terminal = builder.build();
                var session = new Session(new TerminalScreen(terminal, plain), line.atPrompt(), place)) {
            terminal.handle(Terminal.Signal.INT, _ -> interruption.happen());
            if (terminal.getWidth() <= 0) {
                terminal.setSize(USUAL_SIZE);
            }
            var shell = new Shell(session);
            var knowledge = new LiveKnowledge(session, shell);
            var reader = reader(terminal, knowledge, shell);
            var status = Crm.useShadow(line, shell);
            if (status != ExitStatus.DONE) {
                return status;
            }
            shell.run(Lexer.words(line.words()));
            while (!shell.hasEnded()) {
                readAndRun(reader, shell, knowledge);
            }
            return ExitStatus.DONE;
        }
    }

    private static LineReader reader(Terminal terminal, LiveKnowledge knowledge, Shell shell) {
        var parser = new DefaultParser().escapeChars(new char[0]).quoteChars(new char[0]);
        var reader = LineReaderBuilder.builder().terminal(terminal).appName("crm").parser(parser)
                .history(new DefaultHistory()).completer(new TabCompleter(knowledge, shell))
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.HISTORY_IGNORE_DUPS, true)
                .option(LineReader.Option.AUTO_FRESH_LINE, true)
                // A second TAB lists the candidates again instead of inserting the first one.
                .option(LineReader.Option.AUTO_MENU, false)
                .variable(LineReader.HISTORY_IGNORE, "*secret * set *")
                .variable(LineReader.HISTORY_SIZE, HISTORY_LINES)
                .variable(LineReader.HISTORY_FILE_SIZE, HISTORY_LINES).build();
        var file = StateFolder.of(System.getenv()).resolve("crm-history").toAbsolutePath();
        try {
            Files.createDirectories(file.getParent());
            keepPrivate(file);
            reader.setVariable(LineReader.HISTORY_FILE, file);
            History history = reader.getHistory();
            history.attach(reader);
        } catch (IOException e) {
            // Without a history file, the history is kept in memory only.
        }
        return reader;
    }

    /** Restricts the history file to its owner, because commands may contain passwords. */
    private static void keepPrivate(Path file) throws IOException {
        var owner = PosixFilePermissions.fromString("rw-------");
        if (Files.exists(file)) {
            Files.setPosixFilePermissions(file, owner);
        } else {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(owner));
        }
    }

    /**
     * Ctrl-C interrupts a waiting command, and the reader handles it during input. A handler is also needed
     * in between, or it would end the shell.
     */
    private static final class Interruption {

        private Optional<Thread> waiting = Optional.empty();

        synchronized void happen() {
            waiting.ifPresent(Thread::interrupt);
        }

        private synchronized void set(Optional<Thread> thread) {
            waiting = thread;
            var _ = Thread.interrupted();
        }

        void during(Runnable command) {
            set(Optional.of(Thread.currentThread()));
            try {
                command.run();
            } finally {
                set(Optional.empty());
            }
        }
    }

    private void readAndRun(LineReader reader, Shell shell, LiveKnowledge knowledge) {
        try {
            var text = new StringBuilder(reader.readLine(shell.prompt(knowledge.node())));
            wasAtEnd = false;
            while (text.toString().stripTrailing().endsWith("\\")) {
                text.append('\n').append(reader.readLine("   > "));
            }
            interruption.during(() -> shell.runAll(text.toString()));
        } catch (UserInterruptException e) {
            // Ctrl-C only discards the current line.
        } catch (EndOfFileException e) {
            // A second end of input in a row means that the user is gone and cannot be asked to commit.
            if (wasAtEnd) {
                shell.abandon();
            } else {
                wasAtEnd = true;
                shell.leave();
            }
        }
    }
}
