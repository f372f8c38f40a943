package org.quorate.inventory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Writes one line per {@link Listed} case to {@code target/found/CLASS.txt}. */
final class CaseRecorder implements AfterEachCallback {

    private static final Path FOLDER = Path.of("target", "found");
    /** The files that this JVM has written. The first write replaces the lines of an earlier run. */
    private static final Set<Path> WRITTEN = new HashSet<>();

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        var test = context.getRequiredTestClass().getSimpleName();
        var kind = context.getRequiredTestMethod().getAnnotation(Listed.class).value();
        var result = context.getExecutionException().isEmpty() ? "ok" : "FAILED";
        var name = context.getDisplayName().replace("\"", "");
        append(FOLDER.resolve(test + ".txt"), String.join("\t", kind, test, name, result));
    }

    private static synchronized void append(Path file, String line) throws IOException {
        if (WRITTEN.add(file)) {
            Files.createDirectories(FOLDER);
            Files.deleteIfExists(file);
        }
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
