package org.quorate.executor.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.executor.linux.Posix;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.HoldTerms;
import org.quorate.state.Guard;

/**
 * The guardian's orders in the run folder. {@code Orders.pm} describes the files. Not thread-safe.
 */
final class OrderFiles implements AutoCloseable {

    /** The pid in orders that name no daemon to kill. */
    static final long NO_DAEMON = 0;

    private static final long NANOS_PER_MS = 1_000_000;
    private static final int WORDS_OF_A_HOLD = 13;

    private final Path run;
    private final TwinRecord record;
    private final long pid;
    private final long startTicks;
    /** What {@code deadline} says. */
    private Line written;
    /** The line that the guardian takes for an outdated one, because the holds replace it. */
    private Optional<Line> replaced = Optional.empty();
    /** The holds that this daemon has written. */
    private Optional<SortedMap<ResourceId, Hold>> holds = Optional.empty();
    private GuardOrders inherited = GuardOrders.NONE;

    /** @param baseMs 0 for none */
    private record Line(long baseMs, long pid, long startTicks) {

        static Line parse(String text) {
            var words = text.split(" ", -1);
            return new Line(Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
        }

        String text() {
            return baseMs + " " + pid + " " + startTicks;
        }
    }

    private OrderFiles(Path run, long pid, long startTicks) throws IOException {
        this.run = run;
        this.pid = pid;
        this.startTicks = startTicks;
        var numbers = TwinRecord.read(run.resolve("deadline"));
        written = numbers.size() < 3
                ? new Line(0, 0, 0)
                : new Line(numbers.get(0), numbers.get(1), numbers.get(2));
        record = TwinRecord.open(run.resolve("deadline"));
    }

    /** Takes over the orders of the previous daemon. They stay in force, but name no daemon to kill. */
    static OrderFiles inherit(Path run, long pid, long startTicks) throws IOException {
        var files = new OrderFiles(run, pid, startTicks);
        try {
            files.takeOver();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(
                    run.resolve("holds") + " is damaged; if no resource runs on this node, remove it", e);
        }
        return files;
    }

    private void takeOver() throws IOException {
        var file = run.resolve("holds");
        if (Files.exists(file)) {
            var lines = Files.readAllLines(file);
            var own = Line.parse(lines.get(1));
            var valid = written.equals(Line.parse(lines.get(0))) ? own : written;
            if (valid.startTicks() == own.startTicks()) {
                inherited = new GuardOrders(
                        valid.baseMs() == 0 ? GuardOrders.NO_BASE : valid.baseMs() * NANOS_PER_MS,
                        parse(lines.subList(2, lines.size())));
                var line = new Line(valid.baseMs(), NO_DAEMON, valid.startTicks());
                // The holds may name that very line as replaced, and the dead daemon in its place.
                GuardianNotes.write(file,
                        Stream.concat(Stream.of(written.text(), line.text()), lines.stream().skip(2))
                                .toList());
                write(line);
                return;
            }
            Files.delete(file);
        }
        if (written.baseMs() > Posix.bootTime().toMillis()) {
            // Its guardian must stay, because the one of this version would not know what to end.
            throw new IOException("a daemon of version 0.1 has left resources running, which its guardian is"
                    + " about to stop; start this daemon again in a minute");
        }
        write(new Line(0, NO_DAEMON, startTicks));
    }

    GuardOrders inherited() {
        return inherited;
    }

    void write(GuardOrders orders) throws IOException {
        var line = new Line(orders.base() == GuardOrders.NO_BASE ? 0 : Math.max(1, ms(orders.base())),
                pid, startTicks);
        boolean isMistakable = replaced.equals(Optional.of(line));
        if (isMistakable || !holds.equals(Optional.of(orders.holds()))) {
            var lines = new ArrayList<>(List.of(written.text(), line.text()));
            orders.holds().forEach((resource, hold) -> lines.add(text(resource, hold)));
            GuardianNotes.write(run.resolve("holds"), lines);
            replaced = Optional.of(written).filter(before -> !before.equals(line));
        }
        holds = Optional.of(orders.holds());
        write(line);
    }

    private void write(Line line) throws IOException {
        record.write(line.baseMs(), line.pid(), line.startTicks());
        written = line;
    }

    /** The guardian reads the first four words and two of the offsets, and the next daemon the others. */
    private static String text(ResourceId resource, Hold hold) {
        long afterBase = hold.followsLease() ? hold.guardianOffset() : Hold.NEVER;
        var offsets = hold.offsets();
        return resource + (hold.isToBePaused() ? " pause " : " kill ")
                + time(hold.guardianAt(GuardOrders.NO_BASE)) + " " + time(afterBase) + " " + hold.guard()
                + " " + hold.holding() + " " + hold.stage() + " " + hold.cap()
                + (hold.followsLease() ? " LEASE " : " NOTHING ")
                + offsets.release() + " " + offsets.kill() + " " + offsets.guardian() + " " + offsets.reset();
    }

    private static SortedMap<ResourceId, Hold> parse(List<String> lines) {
        var holds = new TreeMap<ResourceId, Hold>();
        for (var line : lines) {
            var words = line.split(" ", WORDS_OF_A_HOLD);
            var terms = new HoldTerms(Guard.valueOf(words[4]), Hold.Holding.valueOf(words[5]),
                    new Hold.Offsets(Long.parseLong(words[9]), Long.parseLong(words[10]),
                            Long.parseLong(words[11]), Long.parseLong(words[12])));
            holds.put(new ResourceId(words[0]),
                    new Hold(terms, Hold.Stage.valueOf(words[6]),
                            holder(Long.parseLong(words[7]), words[8])));
        }
        return holds;
    }

    private static Hold.Holder holder(long cap, String follows) {
        return switch (follows) {
            case "LEASE" -> cap == Hold.NEVER ? Hold.Holder.CURRENT : new Hold.Holder.Reported(cap);
            case "NOTHING" -> new Hold.Holder.HeldOver(cap);
            default -> throw new IllegalArgumentException("a hold follows LEASE or NOTHING, not " + follows);
        };
    }

    private static String time(long nanos) {
        return nanos == Hold.NEVER ? "-" : Long.toString(ms(nanos));
    }

    /** Rounds down, so that the guardian is never late. */
    private static long ms(long nanos) {
        return Math.floorDiv(nanos, NANOS_PER_MS);
    }

    @Override
    public void close() throws IOException {
        record.close();
    }
}
