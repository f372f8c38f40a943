package org.quorate.crmsh.commands.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.StateFolder;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.history.SavedReport;

/** {@code crm history session}: keeps the settings of the history level under a name. */
final class HistorySessions {

    private static final String USAGE = "[save|load|delete <name> | pack [<name>] | update | list]";

    private final Session session;
    private final HistoryScope scope;
    private String current = "";

    HistorySessions(Session session, HistoryScope scope) {
        this.session = session;
        this.scope = scope;
    }

    ShellCommand command() {
        return ShellCommand.of("session", USAGE, ShellCommand.Arity.of(0, 2), words -> {
            var name = words.maybe(1).orElse(current);
            try {
                run(words.maybe(0).orElse(""), name);
            } catch (NoSuchFileException e) {
                throw Refusal.because("there is no history session '" + name + "'; see: session list");
            } catch (IOException | CodecException e) {
                throw Refusal
                        .because("history session '" + name + "' in " + folder() + ": " + e.getMessage());
            }
        });
    }

    private void run(String verb, String name) throws IOException {
        switch (verb) {
            case "" -> session.say("current session: " + (current.isEmpty() ? "none" : current));
            case "list" -> {
                try (var files = Files.list(Files.createDirectories(folder()))) {
                    files.map(file -> String.valueOf(file.getFileName())).sorted().forEach(session::say);
                }
            }
            case "save", "update" -> {
                Files.createDirectories(folder());
                Files.write(file(name), scope.saved().bytes());
                current = name;
            }
            case "load" -> {
                load(name, scope);
                current = name;
            }
            case "delete" -> {
                Files.delete(file(name));
                current = name.equals(current) ? "" : current;
            }
            case "pack" -> pack(name);
            default -> throw Refusal.usage("usage: crm history session " + USAGE);
        }
    }

    private void load(String name, HistoryScope into) throws IOException {
        into.restore(JsonAt.root(Json.read(Files.readAllBytes(file(name)))));
    }

    private void pack(String name) throws IOException {
        var saved = new HistoryScope(session);
        load(name, saved);
        var options = ReportOptions
                .read(List.of("-f", saved.from().toString(), "-t", saved.until().toString(),
                        "-n", String.join(" ", saved.nodes()), name));
        new ReportCommand(session).save(options, () -> saved.report().map(SavedReport::files)
                .orElseGet(() -> new ReportContents(session, options).collect()));
    }

    private Path folder() {
        return StateFolder.of(session.environment()).resolve("history-sessions");
    }

    private Path file(String name) {
        if (!name.matches("\\w[\\w.-]{0,63}")) {
            throw Refusal.usage("a history session needs a name of letters, digits, '.', '_' and '-'");
        }
        return folder().resolve(name);
    }
}
