package org.quorate.crmsh.terminal;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.crmsh.commands.session.Screen;

/** Collects the output of a command, and shows it in a pager if it is taller than the terminal. */
final class Pager {

    private static final int USUAL_ROWS = 24;
    /** Shorter output is printed without querying the terminal size, which requires a subprocess. */
    private static final int ALWAYS_FITTING_ROWS = 10;
    private static final int STTY_SECONDS = 2;
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;
    private static final String DEFAULT = "command -v less >/dev/null && exec less; exec more";

    private final Map<String, String> environment;
    private final Charset charset;
    private final Consumer<String> direct;
    private final List<String> collected = new ArrayList<>();
    private boolean isCollecting;

    /** @param direct prints a line without a pager */
    Pager(Map<String, String> environment, Charset charset, Consumer<String> direct) {
        this.environment = environment;
        this.charset = charset;
        this.direct = direct;
    }

    void line(String text) {
        if (isCollecting) {
            collected.add(text);
        } else {
            direct.accept(text);
        }
    }

    /** See {@link Screen#paged}. */
    void during(String preferred, Screen.Traits traits, Runnable command) {
        var program = preferred.isEmpty() ? environment.getOrDefault("PAGER", DEFAULT) : preferred;
        if (isCollecting || !traits.hasKeyboard() || !traits.hasColours() || program.isBlank()) {
            command.run();
            return;
        }
        isCollecting = true;
        try {
            command.run();
        } finally {
            isCollecting = false;
            var text = String.join("\n", collected) + "\n";
            long rows = text.lines().count();
            if (rows <= ALWAYS_FITTING_ROWS || rows < terminalRows() || !show(program, text)) {
                collected.forEach(direct);
            }
            collected.clear();
        }
    }

    private static int terminalRows() {
        try {
            var stty = new ProcessBuilder("stty", "size").redirectInput(Redirect.INHERIT)
                    .redirectError(Redirect.DISCARD).start();
            if (!stty.waitFor(STTY_SECONDS, TimeUnit.SECONDS)) {
                stty.destroyForcibly();
                return USUAL_ROWS;
            }
            var rows = new String(stty.getInputStream().readAllBytes(), StandardCharsets.UTF_8).split(" ",
                    2)[0];
            return rows.matches("[1-9][0-9]{0,4}") ? Integer.parseInt(rows) : USUAL_ROWS;
        } catch (IOException | InterruptedException e) {
            return USUAL_ROWS;
        }
    }

    /** Waits until the user quits the pager, which handles Ctrl-C itself. Returns false if it cannot run. */
    private boolean show(String program, String text) {
        var builder = new ProcessBuilder("/bin/sh", "-c", program).inheritIO().redirectInput(Redirect.PIPE);
        // Show colours, leave the text on the screen, and quit at Ctrl-C.
        builder.environment().merge("LESS", "-RXK", (own, _) -> "-RK " + own);
        try {
            var process = builder.start();
            feed(process, text);
            int exit = process.onExit().join().exitValue();
            return exit != NOT_FOUND && exit != NOT_EXECUTABLE;
        } catch (IOException e) {
            return false;
        }
    }

    private void feed(Process process, String text) {
        try (var in = process.getOutputStream()) {
            in.write(text.getBytes(charset));
        } catch (IOException e) {
            // The user quit the pager before the end of the text.
        }
    }
}
