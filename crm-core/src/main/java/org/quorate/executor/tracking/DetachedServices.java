package org.quorate.executor.tracking;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agent.AgentCall;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.executor.linux.PidFiles;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;

/**
 * Tracks services by their pid files. That is needed for those that leave their agent's session, marks and
 * control group, as with su or runuser. The pids are recorded for the guardian with their start times,
 * because pids are reused. Thread-safe, if each resource runs one agent at a time.
 */
final class DetachedServices {

    private static final Pattern PID = Pattern.compile("\\d{1,9}");

    private final Path notes;
    private final Path begun;
    private final Path agentState;

    /**
     * @param notes      has a file for each resource: lines {@code PID START-TICKS}
     * @param begun      has a file for each agent that may be starting one: lines
     *                   {@code SINCE-TICKS PID-FILE}
     * @param agentState where agents keep their state files
     */
    DetachedServices(Path notes, Path begun, Path agentState) throws IOException {
        this.notes = notes;
        this.begun = begun;
        this.agentState = agentState;
        for (var file : GuardianNotes.list(begun)) {
            end(file.getFileName().toString());
        }
    }

    /** Call before an action that may start a service. */
    void begins(AgentCall call) throws IOException {
        long now = ProcessTable.ticksNow();
        // Even an empty note tells the guardian to kill the resource instead of pausing it.
        GuardianNotes.write(begun.resolve(call.resource()),
                PidFiles.of(call, agentState).stream().map(file -> now + " " + file).toList());
    }

    /** Call after an action that may have started a service, whatever its outcome. */
    void began(AgentCall call) throws IOException {
        end(call.resource());
    }

    private void end(String resource) throws IOException {
        record(resource);
        Files.deleteIfExists(begun.resolve(resource));
    }

    /** Records what the resource's running start has brought up so far. */
    void record(String resource) throws IOException {
        var file = begun.resolve(resource);
        if (Files.exists(file)) {
            note(resource, Files.readAllLines(file).stream().map(line -> line.split(" ", 2))
                    .flatMap(words -> service(Path.of(words[1]), Long.parseLong(words[0]))));
        }
    }

    /** Records an active resource that somebody else started, unless a recorded process still runs. */
    void found(AgentCall call) throws IOException {
        if (running(call.resource()).isEmpty()) {
            note(call.resource(), PidFiles.of(call, agentState).stream().flatMap(file -> service(file, 0)));
        }
    }

    /** Like {@link #found}, with the files that such a service usually has. Spares others' processes. */
    void guess(AgentCall call, Predicate<Long> isFree) throws IOException {
        if (running(call.resource()).isEmpty()) {
            note(call.resource(), PidFiles.guessed(call).stream().flatMap(
                    file -> service(file, 0).filter(stat -> isFree.test(stat.pid()) && mayName(file, stat))));
        }
    }

    /** The user of a service must not be able to have any process killed, by writing its pid into a file. */
    private static boolean mayName(Path file, Stat process) {
        try {
            var owner = Files.getOwner(file).getName();
            return owner.equals("root") || ProcessHandle.of(process.pid()).flatMap(one -> one.info().user())
                    .filter(owner::equals).isPresent();
        } catch (IOException e) {
            return false;
        }
    }

    /** Drops the record of a stopped resource. */
    void forget(String resource) throws IOException {
        Files.deleteIfExists(notes.resolve(resource));
    }

    /** The pids of the detached services of these resources that still run. */
    Set<Long> running(Predicate<String> resources) {
        try {
            return GuardianNotes.list(notes).stream()
                    .filter(file -> resources.test(file.getFileName().toString()))
                    .flatMap(DetachedServices::read).collect(Collectors.toSet());
        } catch (IOException e) {
            return Set.of();
        }
    }

    /** The pids of the running detached services of one resource. */
    Set<Long> running(String resource) {
        return read(notes.resolve(resource)).collect(Collectors.toSet());
    }

    /** The process in a pid file, unless it started before {@code since}: the file may be stale. */
    private static Stream<Stat> service(Path file, long since) {
        try (var lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.findFirst().map(String::strip).filter(line -> PID.matcher(line).matches())
                    .map(Long::parseLong).flatMap(ProcessTable::stat)
                    .filter(stat -> stat.startTicks() >= since && !stat.isZombie()).stream();
        } catch (IOException e) {
            return Stream.of();
        }
    }

    private void note(String resource, Stream<Stat> services) throws IOException {
        var lines = services.map(stat -> stat.pid() + " " + stat.startTicks()).distinct().toList();
        if (!lines.isEmpty()) {
            GuardianNotes.write(notes.resolve(resource), lines);
        }
    }

    private static Stream<Long> read(Path note) {
        if (!note.toFile().exists()) {
            return Stream.of();
        }
        try {
            return Posix.read(note).lines().map(line -> line.split(" ", 2))
                    .flatMap(words -> ProcessTable.stat(Long.parseLong(words[0]))
                            .filter(stat -> stat.startTicks() == Long.parseLong(words[1]) && !stat.isZombie())
                            .stream())
                    .map(Stat::pid);
        } catch (IOException e) {
            return Stream.of();
        }
    }
}
