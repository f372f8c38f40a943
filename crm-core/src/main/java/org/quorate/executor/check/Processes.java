package org.quorate.executor.check;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.agent.check.Finding;
import org.quorate.agent.check.Subject;

/** Counts the processes of a program. It checks the known pids first, which usually suffices. */
final class Processes {

    private static final Path PROC = Path.of("/proc");
    /** The kernel truncates process names to this many bytes. */
    private static final int LONGEST_NAME = 15;

    private final Map<Subject.Program, List<Path>> known = new ConcurrentHashMap<>();

    Finding runAttempt(Subject.Program wanted) throws IOException {
        var running = known.getOrDefault(wanted, List.of()).stream().filter(process -> runs(process, wanted))
                .toList();
        if (running.size() < wanted.least()) {
            running = all(wanted);
            known.put(wanted, running);
        }
        return running.size() >= wanted.least()
                ? new Finding.Passed()
                : new Finding.Failed(running.isEmpty()
                        ? "no process runs " + wanted.name()
                        : running.size() + " processes run " + wanted.name() + ", and " + wanted.least()
                                + " should");
    }

    private static List<Path> all(Subject.Program wanted) throws IOException {
        try (var processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
            var found = new java.util.ArrayList<Path>();
            processes.forEach(process -> {
                if (runs(process, wanted)) {
                    found.add(process);
                }
            });
            return List.copyOf(found);
        }
    }

    /** A process that exits during the check counts as not running. */
    private static boolean runs(Path process, Subject.Program wanted) {
        try {
            var stat = read(process.resolve("stat"));
            int end = stat.lastIndexOf(')');
            boolean isAlive = end > 0 && !stat.startsWith(") Z", end) && !stat.startsWith(") X", end);
            if (!isAlive || !wanted.name().contains("/")) {
                return isAlive
                        && stat.substring(stat.indexOf('(') + 1, end).equals(shortened(wanted.name()));
            }
            var command = read(process.resolve("cmdline"));
            return (command + '\0').startsWith(wanted.name() + '\0')
                    || Files.readSymbolicLink(process.resolve("exe")).toString().equals(wanted.name());
        } catch (IOException e) {
            return false;
        }
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    }

    private static String shortened(String name) {
        var bytes = name.getBytes(StandardCharsets.UTF_8);
        return new String(bytes, 0, Math.min(bytes.length, LONGEST_NAME), StandardCharsets.ISO_8859_1);
    }
}
