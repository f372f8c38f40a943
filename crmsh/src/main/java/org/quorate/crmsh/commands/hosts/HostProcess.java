package org.quorate.crmsh.commands.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.quorate.model.text.Durations;

/**
 * A shell command that is running for one host. Its streams are private temporary files, so a daemon that it
 * leaves behind cannot keep the caller waiting.
 */
public final class HostProcess implements AutoCloseable {

    /** The exit code of timeout(1). */
    private static final int TIMED_OUT = 124;
    private static final long MOST_BYTES = 64L << 20;
    private static final long POLL_MS = 100;

    private final String host;
    private final Path folder;
    private final Process process;
    private final long startedNanos = System.nanoTime();

    public HostProcess(String host, String command, byte[] input, Map<String, String> environment)
            throws IOException {
        this.host = host;
        this.folder = Files.createTempDirectory("crm-");
        try {
            var builder = new ProcessBuilder("/bin/sh", "-c", command)
                    .redirectInput(Files.write(folder.resolve("in"), input).toFile())
                    .redirectOutput(folder.resolve("out").toFile())
                    .redirectError(folder.resolve("err").toFile());
            builder.environment().clear();
            builder.environment().putAll(environment);
            this.process = builder.start();
        } catch (IOException e) {
            deleteFiles();
            throw e;
        }
    }

    /** Waits until the command ends, the limit has passed since its start, or it has printed 64 MiB. */
    public Hosts.Finished await(Duration limit) throws IOException, InterruptedException {
        var out = folder.resolve("out");
        var err = folder.resolve("err");
        boolean hasEnded;
        do {
            hasEnded = process.waitFor(POLL_MS, TimeUnit.MILLISECONDS);
            if (Files.size(out) + Files.size(err) > MOST_BYTES) {
                kill();
                return new Hosts.Finished(host, 1, new byte[0], "more than 64 MiB of output");
            }
        } while (!hasEnded && System.nanoTime() - startedNanos < limit.toNanos());
        if (!hasEnded) {
            kill();
            return new Hosts.Finished(host, TIMED_OUT, Files.readAllBytes(out),
                    "not done after " + Durations.text(limit) + "; crm -t sets the limit");
        }
        return new Hosts.Finished(host, process.exitValue(), Files.readAllBytes(out),
                new String(Files.readAllBytes(err), StandardCharsets.UTF_8).strip());
    }

    private void kill() {
        if (process.isAlive()) {
            var children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private void deleteFiles() {
        for (var name : List.of("in", "out", "err", "")) {
            var _ = folder.resolve(name).toFile().delete();
        }
    }

    @Override
    public void close() {
        kill();
        deleteFiles();
    }
}
