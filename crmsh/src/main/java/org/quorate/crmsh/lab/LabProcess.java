package org.quorate.crmsh.lab;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A program running in a node. */
public final class LabProcess {

    private static final Duration START_LIMIT = Duration.ofSeconds(10);

    /** Where the program runs. */
    private sealed interface Place {}

    /** The program is the child of a wrapper (nsenter, keeper.pl) that this JVM started. */
    private record Here(Process wrapper) implements Place {}

    private record InMachine(Console console, CompletableFuture<Long> pid) implements Place {}

    private final Place place;
    private final CompletableFuture<Integer> exit;

    private LabProcess(Place place, CompletableFuture<Integer> exit) {
        this.place = place;
        this.exit = exit;
    }

    /** A program on a virtual machine. */
    static LabProcess inMachine(Console console, Console.Call call) {
        return new LabProcess(new InMachine(console, call.pid()), call.exit());
    }

    /** A program whose wrapper exits with it and passes on its status. */
    static LabProcess ofWrapper(Process outer) {
        return new LabProcess(new Here(outer), outer.onExit().thenApply(Process::exitValue));
    }

    /** A program whose wrapper reports its exit and may outlive it. */
    static LabProcess of(Process outer, CompletableFuture<Integer> exit) {
        return new LabProcess(new Here(outer), exit);
    }

    public boolean isAlive() {
        return !exit.isDone();
    }

    /** The pid as this JVM sees it, or as its virtual machine does. Throws if the program has exited. */
    public long pid() throws IOException {
        return switch (place) {
            case Here(var wrapper) -> childOf(wrapper);
            case InMachine(var _, var pid) -> await(pid, START_LIMIT)
                    .orElseThrow(() -> new IOException("a program did not start in time"));
        };
    }

    private long childOf(Process wrapper) throws IOException {
        var deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (System.nanoTime() < deadline && isAlive()) {
            var found = ProcessTree.onlyDescendant(wrapper.pid(), 1);
            if (found.isPresent()) {
                return found.getAsLong();
            }
            Thread.onSpinWait();
        }
        throw new IOException("the program has ended: " + exit);
    }

    /**
     * Sends a named signal ({@code TERM}, {@code STOP}, {@code CONT}, {@code KILL}) to the program, but not
     * to its children.
     */
    public void signal(String name) throws IOException {
        switch (place) {
            case Here _ -> ProcessTree.signal(name, List.of(pid()));
            case InMachine(var console, var _) -> console.signal(name, pid());
        }
    }

    /**
     * Waits for the exit status (128 + signal if killed). Empty if the program still runs after the limit.
     */
    public OptionalInt waitFor(Duration limit) throws IOException {
        var status = await(exit, limit);
        return status.isPresent() ? OptionalInt.of(status.get()) : OptionalInt.empty();
    }

    private static <T> Optional<T> await(CompletableFuture<T> future, Duration limit) throws IOException {
        try {
            return Optional.of(future.get(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IOException("the program's process cannot be found", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a program");
        }
    }
}
