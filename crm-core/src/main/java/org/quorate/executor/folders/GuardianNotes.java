package org.quorate.executor.folders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/** Writes files atomically, because the guardian may read them at any time. */
public final class GuardianNotes {

    private GuardianNotes() {}

    public static void write(Path file, List<String> lines) throws IOException {
        // The guardian ignores hidden files.
        var next = file.resolveSibling("." + file.getFileName());
        Files.write(next, lines);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    public static List<Path> list(Path folder) throws IOException {
        var files = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(folder, "[!.]*")) {
            entries.forEach(files::add);
        }
        return files;
    }
}
