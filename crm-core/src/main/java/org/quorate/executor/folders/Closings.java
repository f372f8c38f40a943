package org.quorate.executor.folders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.executor.linux.ProcessTable;

/**
 * The files by which the guardian closes a resource before it pauses or kills it. Nothing is brought up while
 * its resource is closed. {@code Closings.pm} describes the files. Nothing is cached.
 */
public record Closings(Path run) {

    private static final Pattern MARK = Pattern
            .compile("(pausing|paused|killing|killed)\\.(\\d{1,18})\\.(\\d{1,9})\\.(.+)");

    /** What the daemon can ask for. */
    public enum How {
        PAUSE, KILL, RESUME
    }

    public enum State {
        PAUSING, PAUSED, KILLING, KILLED
    }

    /**
     * One time that the guardian took a resource down.
     *
     * @param dueMs the deadline on CLOCK_BOOTTIME; 0 if the daemon asked
     * @param guardian the pid of the guardian that does it
     */
    public record Mark(Path file, State state, long dueMs, long guardian, String name) {

        public boolean hasEnded() {
            return state == State.PAUSED || state == State.KILLED;
        }

        /** Whether it will never end, because its guardian has died. */
        public boolean isAbandoned() {
            return !hasEnded() && ProcessTable.stat(guardian).filter(stat -> !stat.isZombie()).isEmpty();
        }

        /** The values of its lines that begin with this word. */
        public List<String> told(String word) throws IOException {
            return Files.readAllLines(file).stream().filter(line -> line.startsWith(word + " "))
                    .map(line -> line.substring(word.length() + 1)).toList();
        }

        /** Records that a later kill has done what its guardian left undone. */
        public void endAsKilled() {
            var _ = file.toFile()
                    .renameTo(file.resolveSibling("killed." + dueMs + "." + guardian + "." + name).toFile());
        }
    }

    /**
     * Drops what an earlier daemon has left. Its holds and the records of pauses say all that the next one
     * must know.
     */
    public static Closings afterAnotherDaemon(Path run) throws IOException {
        for (var folder : List.of("asked", "closed", "opening")) {
            Files.createDirectories(run.resolve(folder));
        }
        GuardianNotes.list(run.resolve("opening")).forEach(AgentOutput::delete);
        var closings = new Closings(run);
        closings.all().forEach(resource -> closings.reopen(resource, Long.MAX_VALUE));
        return closings;
    }

    /** It exists while the resource is closed. */
    public Path folder(String resource) {
        return run.resolve("closed").resolve(resource);
    }

    public boolean has(String resource) {
        return folder(resource).toFile().exists();
    }

    public List<String> all() {
        return names(run.resolve("closed"));
    }

    /** The list may lack a mark that changes its state meanwhile. */
    public List<Mark> marks(String resource) {
        return names(folder(resource)).stream().flatMap(name -> mark(resource, name).stream()).toList();
    }

    private Optional<Mark> mark(String resource, String name) {
        var words = MARK.matcher(name);
        return words.matches()
                ? Optional.of(new Mark(folder(resource).resolve(name),
                        State.valueOf(words.group(1).toUpperCase(Locale.ROOT)),
                        Long.parseLong(words.group(2)), Long.parseLong(words.group(3)), words.group(4)))
                : Optional.empty();
    }

    private static List<String> names(Path folder) {
        return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of).sorted().toList();
    }

    /** Asks the guardian to act now. The file that is returned goes when a guardian has begun. */
    public Path ask(How how, String name, String resource) throws IOException {
        return Files.createFile(
                run.resolve("asked")
                        .resolve(how.name().toLowerCase(Locale.ROOT) + "." + name + "." + resource));
    }

    /** Asks for nothing but a sign of life: a guardian that is at work removes the file that is returned. */
    public Path wake() throws IOException {
        return Files.writeString(run.resolve("asked/wake"), "");
    }

    /**
     * Removes the marks that have ended, and returns whether the resource is then open. The guardian enforces
     * each deadline once, so a mark goes only when the guardian has a later one.
     *
     * @param deadline the resource's deadline in the guardian's orders, in nanoseconds
     */
    public boolean reopen(String resource, long deadline) {
        // The guardian rounds two times down and adds them.
        long laterThanMs = Duration.ofNanos(deadline).toMillis() - 1;
        marks(resource).stream().filter(mark -> mark.hasEnded() && mark.dueMs() < laterThanMs)
                .forEach(mark -> AgentOutput.delete(mark.file()));
        return folder(resource).toFile().delete() || !has(resource);
    }

    /** The living processes that have announced that they open the resource. */
    public List<ProcessTable.Stat> openers(String resource) {
        return names(run.resolve("opening")).stream().map(name -> name.split("@", -1))
                .filter(words -> words.length == 3 && words[0].equals(resource))
                .flatMap(words -> ProcessTable.stat(Long.parseLong(words[1]))
                        .filter(stat -> stat.startTicks() == Long.parseLong(words[2]) && !stat.isZombie())
                        .stream())
                .toList();
    }
}
