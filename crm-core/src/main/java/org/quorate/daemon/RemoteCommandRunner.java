package org.quorate.daemon;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.quorate.codec.ClusterReplies.RemoteOutput;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.membership.RemoteCommandHandler;
import org.quorate.model.text.Printable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a command of this node's shell for another node, in place of ssh. The command has a session of its
 * own, so it outlives this daemon and the caller. Thread-safe.
 */
final class RemoteCommandRunner implements RemoteCommandHandler {

    private static final Logger LOG = LoggerFactory.getLogger(RemoteCommandRunner.class);
    private static final Set<List<String>> COMMANDS = Set.of(List.of("cluster", "status"),
            List.of("cluster", "wait"), List.of("cluster", "stop"), List.of("cluster", "restart"),
            List.of("report", "--node-files"));
    private static final int MOST_AT_ONCE = 8;
    /** A report's excerpt of the log has up to 8 MiB. */
    private static final int MOST_REPLY_BYTES = 12 << 20;
    private static final long LIMIT_HOURS = 2;

    private final DaemonSettings.Folders folders;
    private final Consumer<JsonAt> connections;
    private final Semaphore places = new Semaphore(MOST_AT_ONCE);

    /** @param connections takes the lists of connections, which come the same way */
    RemoteCommandRunner(DaemonSettings.Folders folders, Consumer<JsonAt> connections) {
        this.folders = folders;
        this.connections = connections;
    }

    /** An empty remote command only asks whether this node takes any. */
    @Override
    public CompletableFuture<byte[]> take(byte[] request) {
        if (request.length == 0) {
            return CompletableFuture.completedFuture(request);
        }
        var asked = JsonAt.root(Json.read(request));
        if (asked.has("resource")) {
            connections.accept(asked);
            return CompletableFuture.completedFuture(new byte[0]);
        }
        var words = asked.list("words", JsonAt::text);
        if (!COMMANDS.contains(words.stream().limit(2).toList())) {
            return CompletableFuture
                    .completedFuture(reply(2, "", "that command is not run for another node"));
        }
        if (!places.tryAcquire()) {
            return CompletableFuture.completedFuture(reply(1, "", "too many commands run; try again"));
        }
        return CompletableFuture.supplyAsync(() -> outcome(words), Thread::startVirtualThread);
    }

    private byte[] outcome(List<String> words) {
        LOG.info("another node has asked for: crm {}", Printable.line(String.join(" ", words)));
        try {
            return run(words);
        } catch (IOException e) {
            return reply(1, "", String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return reply(1, "", "the daemon is shutting down");
        } finally {
            places.release();
        }
    }

    /** The files have no name while the command runs, so none is left if this daemon ends first. */
    private byte[] run(List<String> words) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of("setsid", folders.program().resolve("bin/crm").toString(),
                "--settings", folders.settings().toString()));
        command.addAll(words);
        var outFile = Files.createTempFile(folders.run(), "remote", ".out");
        var errorFile = Files.createTempFile(folders.run(), "remote", ".err");
        try (var out = Files.newInputStream(outFile); var error = Files.newInputStream(errorFile)) {
            Process process;
            try {
                process = new ProcessBuilder(command).redirectInput(new File("/dev/null"))
                        .redirectOutput(outFile.toFile()).redirectError(errorFile.toFile()).start();
            } finally {
                Files.delete(outFile);
                Files.delete(errorFile);
            }
            if (!process.waitFor(LIMIT_HOURS, TimeUnit.HOURS)) {
                process.destroyForcibly();
                throw new IOException("the command has not ended within " + LIMIT_HOURS + " hours");
            }
            var reply = reply(process.exitValue(), text(out), text(error));
            if (reply.length > MOST_REPLY_BYTES) {
                throw new IOException("the command has printed more than 12 MiB");
            }
            return reply;
        }
    }

    private static String text(InputStream in) throws IOException {
        return new String(in.readNBytes(MOST_REPLY_BYTES), StandardCharsets.UTF_8);
    }

    private static byte[] reply(int exit, String out, String error) {
        return Json.mapped(RemoteOutput.of(exit, out, error)).bytes();
    }
}
