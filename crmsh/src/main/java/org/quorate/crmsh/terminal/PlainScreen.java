package org.quorate.crmsh.terminal;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.quorate.crmsh.commands.session.Screen;
import org.quorate.display.Viewport;
import org.quorate.model.text.Printable;

/** A screen on plain standard output and error, without a terminal library. */
final class PlainScreen implements Screen, AutoCloseable {

    private final Map<String, String> environment;
    private final Charset charset;
    private final PrintStream out;
    private final PrintStream err;
    private final Pager pager;
    private CommandLine.Colours colours = CommandLine.Colours.AUTO;

    PlainScreen(Map<String, String> environment) {
        this.environment = environment;
        charset = charset(
                System.getProperty("stdout.encoding", System.getProperty("native.encoding", "UTF-8")));
        out = new PrintStream(new FileOutputStream(FileDescriptor.out), false, charset);
        err = new PrintStream(new FileOutputStream(FileDescriptor.err), false, charset);
        pager = new Pager(environment, charset, text -> print(out, text));
    }

    private static Charset charset(String name) {
        return Charset.isSupported(name) ? Charset.forName(name) : StandardCharsets.UTF_8;
    }

    void setColours(CommandLine.Colours wanted) {
        colours = wanted;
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
        print(err, Printable.text(text));
    }

    /** Uses a single write, so that lines of several processes do not interleave. */
    private static void print(PrintStream stream, String text) {
        stream.print(text + "\n");
        stream.flush();
    }

    @Override
    public void clear() {
        print(out, traits().isTerminal() ? "\u001b[H\u001b[2J" : "");
    }

    @Override
    public Traits traits() {
        boolean isTerminal = isTerminal(1);
        boolean hasColours = switch (colours) {
            case ALWAYS -> true;
            case NEVER -> false;
            case AUTO -> isTerminal && environment.getOrDefault("NO_COLOR", "").isEmpty()
                    && !environment.getOrDefault("TERM", "dumb").equals("dumb");
        };
        int width = Viewport.widthOf(environment.getOrDefault("COLUMNS", ""));
        return new Traits(width, isTerminal, isKeyboard(), hasColours,
                charset.equals(StandardCharsets.UTF_8) && !Boolean.getBoolean("quorate.ascii"));
    }

    /** Whether somebody can type here: standard input and output are terminals. */
    boolean isKeyboard() {
        return isTerminal(0) && isTerminal(1);
    }

    /** Reads /proc instead of using Java's console, which takes a tenth of a second to load. */
    private static boolean isTerminal(int descriptor) {
        try {
            var target = Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor)).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty")
                    || target.equals("/dev/console");
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public Optional<String> ask(String question) {
        if (!isKeyboard()) {
            return Optional.empty();
        }
        out.print(question);
        out.flush();
        return nextLine();
    }

    private Optional<String> nextLine() {
        try {
            var in = new BufferedReader(
                    new InputStreamReader(new FileInputStream(FileDescriptor.in), charset));
            return Optional.ofNullable(in.readLine());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public Optional<String> askSecret(String question) {
        if (!isTerminal(0)) {
            return nextLine();
        }
        flush();
        return Optional.ofNullable(System.console()).map(console -> console.readPassword("%s", question))
                .map(String::new);
    }

    void flush() {
        out.flush();
        err.flush();
    }

    @Override
    public void close() {
        flush();
    }
}
