package org.quorate.crmsh.commands.session;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.quorate.model.text.Durations;

/** Hands a text to the operator's editor or to a filter program, in temporary files of mode 0600. */
public final class Editor {

    private final Session session;

    public Editor(Session session) {
        this.session = session;
    }

    /** Returns the edited text. Waits for the editor without a timeout. */
    public String edit(String text, String suffix) {
        var environment = session.environment();
        var named = Stream
                .of(session.preferences().get(Preference.EDITOR), environment.getOrDefault("VISUAL", ""),
                        environment.getOrDefault("EDITOR", ""))
                .filter(name -> !name.isBlank()).findFirst();
        boolean hasKeyboard = session.screen().traits().hasKeyboard();
        if (named.isEmpty() && !hasKeyboard) {
            throw Refusal.because("edit needs a terminal; use: configure load update FILE");
        }
        return withFile(text, suffix, file -> {
            var editor = new ProcessBuilder("/bin/sh", "-c", named.orElse("vi") + " \"$1\"", "sh",
                    file.toString()).inheritIO();
            if (hasKeyboard) {
                check("the editor", editor.start().waitFor());
            } else {
                runUnattended("the editor", editor.redirectInput(new File("/dev/null")));
            }
            return NamedFiles.read(file.toString());
        });
    }

    /** Pipes the text through a shell command and returns the output. */
    public String filter(String program, String text) {
        return withFile(text, ".in", input -> withFile("", ".out", output -> {
            runUnattended("the filter", new ProcessBuilder("/bin/sh", "-c", program).inheritIO()
                    .redirectInput(input.toFile()).redirectOutput(output.toFile()));
            return NamedFiles.read(output.toString());
        }));
    }

    /** Saves an edited text whose commit was refused, and says where. */
    public void keep(String text) {
        try {
            var file = Files.writeString(Files.createTempFile("crm-edit-", ""), text);
            session.screen().errorLine("note: your text is kept; use it with: configure load update " + file);
        } catch (IOException e) {
            session.screen().errorLine("warning: your text cannot be kept: " + e.getMessage());
        }
    }

    private interface FileUse {

        String apply(Path file) throws IOException, InterruptedException;
    }

    private static String withFile(String text, String suffix, FileUse use) {
        try {
            var file = Files.createTempFile("crm-", suffix);
            try {
                return use.apply(Files.writeString(file, text));
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw Refusal.because("the program cannot be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusal.because("interrupted; nothing changed");
        }
    }

    private void runUnattended(String what, ProcessBuilder command) throws IOException, InterruptedException {
        var limit = session.options().limit();
        var process = command.start();
        try {
            if (!process.waitFor(limit)) {
                throw Refusal
                        .because(what + " did not end within " + Durations.text(limit) + "; nothing changed");
            }
            check(what, process.exitValue());
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private static void check(String what, int exit) {
        if (exit != 0) {
            throw Refusal.because(what + " ended with " + exit + "; nothing changed");
        }
    }
}
