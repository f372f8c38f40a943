package org.quorate.crmsh.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A process that removes a folder on request, or when this JVM exits for any reason. */
final class Janitor {

    private static final Duration LIMIT = Duration.ofSeconds(15);

    private final Path folder;
    private final Process process;

    Janitor(Path folder) throws IOException {
        this.folder = folder;
        process = Commands
                .builder(List.of("setsid", "sh", "-c", BundledScript.of(Lab.class, "janitor.sh"), "sh",
                        folder.toString()), Map.of())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    void removeNow() throws IOException {
        process.getOutputStream().close();
        if (!Commands.await(process, LIMIT)) {
            throw new IOException(folder + " is still there " + LIMIT.toSeconds() + " s after the lab's end");
        }
    }
}
