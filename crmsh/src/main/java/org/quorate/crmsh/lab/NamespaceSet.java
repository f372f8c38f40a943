package org.quorate.crmsh.lab;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A set of namespaces kept alive by its PID 1. That process reads a pipe from this JVM and exits with the
 * JVM. The kernel then kills all other processes inside.
 */
final class NamespaceSet implements AutoCloseable {

    static final List<String> NAMESPACES = List.of("--net", "--mount", "--uts", "--ipc", "--pid");

    /** The parent shell. It keeps its own messages ("Killed") out of the command's stderr. */
    private static final String PARENT = "exec 3>&2 2>/dev/null; \"$@\" 2>&3 3>&-; exit $?";
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final Process outer;
    private final BufferedReader answers;
    private final String what;
    private long init;

    private NamespaceSet(Process outer, String what) {
        this.outer = outer;
        this.what = what;
        this.answers = new BufferedReader(
                new InputStreamReader(outer.getInputStream(), StandardCharsets.UTF_8));
    }

    /**
     * Starts PID 1 and waits until it prints "ready".
     *
     * @param command ends with the script that becomes PID 1
     * @param wrappers the number of processes between the started command and PID 1
     */
    static NamespaceSet begin(String what, List<String> command, int wrappers) throws IOException {
        var world = new NamespaceSet(Commands.builder(command, Map.of()).redirectErrorStream(true).start(),
                what);
        try {
            world.awaitReady();
            world.init = ProcessTree.onlyDescendant(world.outer.pid(), wrappers)
                    .orElseThrow(() -> new IOException(what + " ended while it was set up"));
            return world;
        } catch (IOException e) {
            world.close();
            throw e;
        }
    }

    /** Tells PID 1 to run its next step, and waits until that is done. */
    void proceed() throws IOException {
        outer.getOutputStream().write('\n');
        outer.getOutputStream().flush();
        awaitReady();
    }

    /** The pid of this world's PID 1, as this JVM sees it. */
    long init() {
        return init;
    }

    boolean isAlive() {
        return outer.isAlive();
    }

    /**
     * Wraps a command to run in this world. Its parent is a shell outside, which passes on the exit status.
     * As the parent, nsenter would stop itself whenever the command is stopped.
     */
    List<String> enter(boolean asRoot, List<String> command) {
        return enter(asRoot, NAMESPACES, command);
    }

    List<String> enter(boolean asRoot, List<String> namespaces, List<String> command) {
        var words = new ArrayList<>(List.of("setsid", "nsenter", "--target", Long.toString(init)));
        if (!asRoot) {
            words.addAll(List.of("--user", "--preserve-credentials"));
        }
        words.addAll(namespaces);
        words.addAll(List.of("--no-fork", "--", "sh", "-c", PARENT, "sh"));
        words.addAll(command);
        return words;
    }

    /** Translates a path inside this world for this JVM. The result is valid while PID 1 lives. */
    Path seenFromHere(Path inside) {
        return Path.of("/proc/" + init + "/root" + inside);
    }

    /** Sends SIGKILL to PID 1, so that the kernel kills all other processes. Returns when they are gone. */
    void kill() throws IOException {
        ProcessHandle.of(init).ifPresent(ProcessHandle::destroyForcibly);
        if (!Commands.await(outer, LIMIT)) {
            throw new IOException(what + " still has processes " + LIMIT.toSeconds() + " s after SIGKILL");
        }
    }

    @Override
    public void close() {
        try {
            if (init != 0) {
                kill();
            }
            outer.getOutputStream().close();
            outer.destroyForcibly();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitReady() throws IOException {
        var line = CompletableFuture.supplyAsync(this::readUntilReady, Thread::startVirtualThread);
        try {
            var answer = line.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            if (!answer.equals("ready")) {
                throw new IOException(what + " could not be set up: " + answer);
            }
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException(what + " was not ready within " + LIMIT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Returns "ready", or all output if that word never came. */
    private String readUntilReady() {
        var said = new ArrayList<String>();
        try {
            for (var line = answers.readLine(); line != null; line = answers.readLine()) {
                if (line.equals("ready")) {
                    return line;
                }
                said.add(line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return said.isEmpty() ? "it exited without output" : String.join("; ", said);
    }
}
