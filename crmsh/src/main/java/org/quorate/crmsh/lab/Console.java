package org.quorate.crmsh.lab;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * A virtual machine's console. It collects kernel messages and runs programs through the machine's {@code
 * console.pl}. It works without the network. Thread-safe.
 */
final class Console {

    /** The number of kernel message lines to keep. */
    private static final int NUDGES = 120;
    private static final int KEPT = 5000;
    /** The exit status of a program whose machine lost power. It equals that of SIGKILL. */
    private static final int KILLED = 137;

    /** Matches kernel stack trace lines, which are less useful than the message before them. */
    private static final Pattern STACK = Pattern.compile("\\[<|[0-9a-f]{8} ");

    /** A program on the machine. */
    record Call(CompletableFuture<Long> pid, CompletableFuture<Integer> exit) {}

    private final Process machine;
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private final Map<Integer, Call> calls = new ConcurrentHashMap<>();
    private final Deque<String> messages = new ArrayDeque<>();

    /** @param machine the process whose standard input and output are the console */
    Console(Process machine) {
        this.machine = machine;
        // Reading a pipe would block a virtual thread's carrier, and there is only one per processor.
        Thread.ofPlatform().name("console").daemon().start(this::listen);
    }

    /** Waits until the machine takes commands. */
    void awaitReady(Duration limit) throws IOException {
        try {
            if (ready.get(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
            throw new IOException("the machine ended while it booted: " + lastMessages());
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException("not booted after " + limit.toSeconds() + " s: " + lastMessages(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a machine booted");
        }
    }

    /** Runs the command file with that number. */
    Call run(int number) throws IOException {
        var call = new Call(new CompletableFuture<>(), new CompletableFuture<>());
        calls.put(number, call);
        write("run " + number);
        if (!machine.isAlive()) {
            end(call);
        }
        Thread.startVirtualThread(() -> nudge(call));
        return call;
    }

    /** User Mode Linux sometimes misses that input has come, until more comes. An empty line is ignored. */
    private void nudge(Call call) {
        try {
            for (int i = 0; i < NUDGES; i++) {
                Thread.sleep(Duration.ofSeconds(1));
                if (call.pid().isDone()) {
                    return;
                }
                write("");
            }
        } catch (IOException e) {
            end(call);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Signals a process. A negative pid means its group, and -1 means all except PID 1. */
    void signal(String name, long pid) throws IOException {
        write("signal " + name + " " + pid);
    }

    /** The messages of the kernel and PID 1, oldest first. */
    List<String> messages() {
        synchronized (messages) {
            return new ArrayList<>(messages);
        }
    }

    private String lastMessages() {
        var lines = messages().stream().filter(line -> !STACK.matcher(line).lookingAt()).toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
    }

    private synchronized void write(String line) throws IOException {
        machine.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        machine.getOutputStream().flush();
    }

    private void listen() {
        try (var lines = new BufferedReader(
                new InputStreamReader(machine.getInputStream(), StandardCharsets.UTF_8))) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                handleLine(line.strip());
            }
        } catch (IOException e) {
            keep("the console was cut off: " + e.getMessage());
        } finally {
            ready.complete(false);
            calls.values().forEach(Console::end);
        }
    }

    private void handleLine(String line) {
        var words = line.split(" ", -1);
        var call = words.length == 3 && words[1].matches("\\d{1,9}")
                ? calls.get(Integer.parseInt(words[1]))
                : null;
        if (line.equals("@ready")) {
            ready.complete(true);
        } else if (call != null && words[0].equals("@begun")) {
            call.pid().complete(Long.parseLong(words[2]));
        } else if (call != null && words[0].equals("@ended")) {
            calls.remove(Integer.parseInt(words[1]));
            call.exit().complete(Integer.parseInt(words[2]));
            end(call);
        } else if (!line.isEmpty()) {
            keep(line);
        }
    }

    private void keep(String line) {
        synchronized (messages) {
            if (messages.size() == KEPT) {
                messages.removeFirst();
            }
            messages.add(line);
        }
    }

    private static void end(Call call) {
        call.exit().complete(KILLED);
        call.pid().completeExceptionally(new IOException("the program has ended"));
    }
}
