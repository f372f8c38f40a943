package org.quorate.crmsh.terminal;

import java.util.Optional;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.utils.InfoCmp;
import org.jspecify.annotations.Nullable;
import org.quorate.crmsh.commands.session.Screen;

/** The screen of the interactive prompt. */
final class TerminalScreen implements Screen {

    private static final int WIDTH = 80;
    /** The mask character that makes jline echo nothing for hidden input. */
    private static final char NO_ECHO = '\0';

    private final Terminal terminal;
    private final PlainScreen plain;
    private final Pager pager;

    TerminalScreen(Terminal terminal, PlainScreen plain) {
        this.terminal = terminal;
        this.plain = plain;
        pager = new Pager(System.getenv(), terminal.encoding(), text -> {
            terminal.writer().println(text);
            terminal.flush();
        });
    }

    @Override
    public void line(String text) {
        pager.line(text);
    }

    @Override
    public void paged(String program, Runnable command) {
        pager.during(program, traits(), command);
    }

    @Override
    public void errorLine(String text) {
        terminal.flush();
        plain.errorLine(text);
    }

    @Override
    public void clear() {
        terminal.puts(InfoCmp.Capability.clear_screen);
        terminal.flush();
    }

    @Override
    public Traits traits() {
        var traits = plain.traits();
        int width = terminal.getWidth() > 0 ? terminal.getWidth() : WIDTH;
        return new Traits(width, true, true, traits.hasColours(), traits.isUnicode());
    }

    @Override
    public Optional<String> ask(String question) {
        return read(question, null);
    }

    @Override
    public Optional<String> askSecret(String question) {
        return read(question, NO_ECHO);
    }

    private Optional<String> read(String question, @Nullable Character mask) {
        try {
            return Optional
                    .of(LineReaderBuilder.builder().terminal(terminal).build().readLine(question, mask));
        } catch (EndOfFileException | UserInterruptException e) {
            return Optional.empty();
        }
    }
}
