package org.quorate.executor.operations;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agent.check.Finding;
import org.quorate.agent.check.KeepalivedStops;
import org.quorate.agent.check.Subject.Habit;
import org.quorate.agent.check.Subject.Script;
import org.quorate.executor.launch.AgentEnvironment;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.model.text.ShellWord;

/** Runs the scripts of checks like agents: in their own session, killed on timeout, with limited output. */
public record ScriptChecks(AgentLauncher launcher) implements LocalChecks.Commands {

    private static final String AS_USER = "exec setpriv --reuid \"$0\" --regid \"$(id -g \"$0\")\""
            + " --init-groups /bin/sh -c \"$1\"";
    /** In bytes. The text travels in one argument, which Linux limits to 128 KiB. */
    private static final int LONGEST = 30_000;

    @Override
    public Finding run(Script script, Duration timeout, AgentRun run) {
        if (script.habits().contains(Habit.PASS_IF_MISSING) && isMissing(script.command())) {
            return new Finding.Passed();
        }
        boolean stops = script.habits().contains(Habit.STOPS_KEEPALIVED);
        var text = stops ? withoutStops(script.command()) : script.command();
        var command = script.user().isEmpty()
                ? List.of("/bin/sh", "-c", text)
                : List.of("/bin/sh", "-c", AS_USER, script.user(), text);
        return launcher.command(command, timeout, run).failure(timeout)
                .<Finding>map(why -> new Finding.Failed(stops ? "it would stop keepalived, or " + why : why))
                .orElseGet(Finding.Passed::new);
    }

    private static boolean isMissing(String command) {
        var program = command.split("\\s", 2)[0];
        return program.matches("[\\w./+@-]+")
                && (program.contains("/")
                        ? Stream.of("")
                        : Stream.of(AgentEnvironment.SYSTEM_PATH.split(":")))
                        .noneMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /** The script keeps its name and arguments. Its text stays out of the process list. */
    private static String withoutStops(String command) {
        var call = KeepalivedStops.call(command);
        return read(call.file()).flatMap(text -> call.shell().or(() -> KeepalivedStops.shellOf(text))
                .map(shell -> "export QUORATE_SCRIPT=" + ShellWord.of(KeepalivedStops.replacedIn(text))
                        + "; exec " + shell + " -c 'eval \"$QUORATE_SCRIPT\"' " + call.script()))
                .orElseGet(() -> KeepalivedStops.replacedIn(command));
    }

    private static Optional<String> read(String file) {
        try {
            var path = Path.of(file);
            return Files.isRegularFile(path) && Files.size(path) <= LONGEST
                    ? Optional.of(new String(Files.readAllBytes(path), StandardCharsets.UTF_8))
                            .filter(KeepalivedStops::areIn)
                    : Optional.empty();
        } catch (IOException | InvalidPathException _) {
            return Optional.empty();
        }
    }
}
