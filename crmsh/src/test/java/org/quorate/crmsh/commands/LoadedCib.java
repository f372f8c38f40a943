package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.Lexer;

/** Runs one-shot commands as {@code CIB_file=FILE crm ...} does. */
final class LoadedCib {

    final Path file;
    private Transcript screen = new Transcript();

    /** @param sections the content of {@code <configuration>} */
    LoadedCib(Path folder, String sections) throws IOException {
        file = Files.writeString(folder.resolve("cib.xml"), "<cib validate-with='pacemaker-3.9' epoch='1'>"
                + "<configuration>" + sections + "</configuration><status/></cib>");
    }

    boolean run(ShellOptions options, String line) {
        screen = new Transcript();
        var place = DaemonPlace.find(Optional.empty(), Optional.empty(), Map.of("CIB_file", file.toString()));
        var shell = new Shell(new Session(screen, options, place));
        return shell.run(Lexer.lex(line).lines().getFirst()).and(shell.leave()) == ExitStatus.DONE;
    }

    /** The output of a command that must succeed. */
    String crm(String line) {
        boolean isDone = run(ShellOptions.NONE, line);
        assertThat(isDone).as("%s: %s", line, errors()).isTrue();
        return String.join("\n", screen.out) + "\n";
    }

    /** Saves the text, and returns the command that loads it. */
    String loading(String text) throws IOException {
        return "configure load update " + Files.writeString(file.resolveSibling("input.crm"), text);
    }

    void load(String text) throws IOException {
        crm(loading(text));
    }

    String errors() {
        return String.join("\n", screen.err);
    }
}
