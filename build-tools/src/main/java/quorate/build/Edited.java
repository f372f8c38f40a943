package quorate.build;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The files that differ from upstream: edited, new, or committed but not pushed. */
final class Edited {

    private Edited() {}

    /** Their paths, including deleted files; empty if Git cannot tell. */
    static Optional<List<Path>> files(Path root) throws IOException, InterruptedException {
        var shared = git(root, "merge-base", "HEAD", "@{upstream}").map(List::getFirst).orElse("HEAD");
        var changed = git(root, "diff", "--name-only", "--no-renames", shared);
        var added = git(root, "ls-files", "--others", "--exclude-standard");
        if (changed.isEmpty() || added.isEmpty()) {
            return Optional.empty();
        }
        var files = new ArrayList<Path>();
        changed.get().forEach(name -> files.add(root.resolve(name)));
        added.get().forEach(name -> files.add(root.resolve(name)));
        return Optional.of(files);
    }

    private static Optional<List<String>> git(Path root, String... arguments)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("git", "-c", "core.quotePath=false"));
        command.addAll(List.of(arguments));
        var git = new ProcessBuilder(command).directory(root.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try (var lines = git.inputReader()) {
            var said = lines.lines().toList();
            return git.waitFor(30, TimeUnit.SECONDS) && git.exitValue() == 0
                    ? Optional.of(said)
                    : Optional.empty();
        }
    }
}
