package org.quorate.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.quorate.api.http.ApiSettings;

/** Runs commands as an agent does, by name through PATH, against an in-process daemon. */
final class AgentShell implements AutoCloseable {

    private static final long LIMIT_SECONDS = 60;

    final FakeControl control;
    final Map<String, String> environment = new TreeMap<>();
    private final Path folder;
    private final ApiServer server;

    /** The exit status and output of a command. */
    record Ended(int exit, String out, String error) {}

    AgentShell(Path folder, FakeControl control) throws IOException {
        this.folder = folder;
        this.control = control;
        server = ApiServer.start(new ApiSettings(folder.resolve("quorate.sock"), "haclient", 8,
                ApiSettings.IDLE), control, InstantSource.system());
        environment.put("PATH", helpers() + ":" + System.getenv("PATH"));
        environment.put("QUORATE_RUN", folder.toString());
        environment.put("OCF_RESOURCE_INSTANCE", "db");
    }

    private static Path helpers() {
        var here = Path.of("").toAbsolutePath();
        while (here != null && !Files.isDirectory(here.resolve("resource-agents/helpers"))) {
            here = here.getParent();
        }
        return Path.of(String.valueOf(here)).resolve("resource-agents/helpers");
    }

    /** Runs one shell line as an agent would. */
    Ended sh(String line) {
        var builder = new ProcessBuilder(List.of("/bin/bash", "-c", line)).directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile()).redirectError(folder.resolve("err").toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            var process = builder.start();
            if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException("not ended within " + LIMIT_SECONDS + " s: " + line);
            }
            return new Ended(process.exitValue(), Files.readString(folder.resolve("out"), UTF_8),
                    Files.readString(folder.resolve("err"), UTF_8));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Runs a line that must succeed without errors, and returns its output. */
    String out(String line) {
        var ended = sh(line);
        if (ended.exit() != 0 || !ended.error().isEmpty()) {
            throw new AssertionError(line + ": " + ended);
        }
        return ended.out();
    }

    @Override
    public void close() {
        server.close();
    }
}
