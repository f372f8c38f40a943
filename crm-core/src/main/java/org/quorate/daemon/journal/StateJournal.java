package org.quorate.daemon.journal;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.StateCodec;
import org.quorate.history.AppliedEntry;
import org.quorate.history.EntryNotes;
import org.quorate.history.PastState;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.VersionedConfiguration;
import org.quorate.state.apply.Apply;

/**
 * Stores earlier states. A segment holds a whole state followed by the accepted commands, so a replay
 * rebuilds any state. Frames have the log index as their number.
 */
final class StateJournal {

    /** The limit of commands per segment, which bounds the replay for a query. */
    private static final int COMMANDS_IN_SEGMENT = 2000;

    private final Journal journal;
    /** Starts at the limit, so that each daemon process begins a new segment. */
    private int commands = COMMANDS_IN_SEGMENT;
    private String dc = "";
    /** A report asks for many states in a row. The memory is given back when it is needed. */
    private volatile SoftReference<Replay> last = new SoftReference<>(null);

    /** @param frames what has led to the state. A secret that is sealed later changes them */
    private record Replay(List<ByteBuffer> frames, PastState past) {

        boolean begins(List<ByteBuffer> others) {
            return frames.size() <= others.size() && frames.equals(others.subList(0, frames.size()));
        }
    }

    StateJournal(Journal journal) {
        this.journal = journal;
    }

    Journal journal() {
        return journal;
    }

    void record(AppliedEntry entry, Instant at) throws IOException {
        if (entry.index() <= journal.lastNumber()) {
            return;
        }
        boolean isAfterGap = entry.before().position().index() != journal.lastNumber();
        if (isAfterGap || !entry.notes().dc().isEmpty()) {
            dc = entry.notes().dc();
        }
        if (isAfterGap || commands >= COMMANDS_IN_SEGMENT || journal.needsSegment(at)) {
            checkpoint(entry.before(), at);
        }
        if (entry.isAccepted()) {
            // Do not store an inquiry: it changes no state and contains agent parameters.
            journal.append(entry.command() instanceof Command.Inquiry
                    ? JournalFrame.mark(entry.index(), at)
                    : JournalFrame.of(entry.index(), at, out -> out
                            .write(CommandCodec.encode(entry.command(), new EntryNotes(dc, Map.of())))));
            commands++;
        } else {
            journal.append(JournalFrame.mark(entry.index(), at));
        }
    }

    private void checkpoint(ClusterState state, Instant at) throws IOException {
        var cib = state.cib();
        var bare = state
                .withCib(new VersionedConfiguration(cib.version(), cib.current(), List.of(), cib.removed(),
                        cib.access()));
        var snapshot = new StateCodec.Snapshot(bare, Json.object().put("dc", dc).done());
        journal.begin(JournalFrame.of(state.position().index(), at, out -> StateCodec.write(snapshot, out)));
        commands = 0;
    }

    /**
     * The state at a time; empty if the time is before the first segment or in a gap.
     *
     * @param newest the index up to which the journal should be complete
     */
    Optional<PastState> at(Instant time, long newest) throws IOException {
        long complete = newest;
        for (var segment : journal.segments().reversed()) {
            if (!segment.at().isAfter(time)) {
                var frames = segment.frames();
                var until = frames.stream().takeWhile(frame -> !frame.at().isAfter(time)).toList();
                return until.isEmpty()
                        || (until.size() == frames.size() && until.getLast().number() < complete)
                                ? Optional.empty()
                                : replayed(until);
            }
            complete = segment.number();
        }
        return Optional.empty();
    }

    /** The state after all entries up to an index; empty if it is not kept. */
    Optional<PastState> after(long index) throws IOException {
        for (var segment : journal.segments().reversed()) {
            if (segment.number() <= index) {
                var frames = segment.frames();
                var until = frames.stream().takeWhile(frame -> frame.number() <= index).toList();
                return until.isEmpty() || frames.getLast().number() < index
                        ? Optional.empty()
                        : replayed(until);
            }
        }
        return Optional.empty();
    }

    /**
     * Replays the frames. Empty if a command is not accepted again, because the resulting state never
     * existed.
     */
    private Optional<PastState> replayed(List<JournalFrame> frames) throws IOException {
        var bytes = frames.stream().map(JournalFrame::bytes).toList();
        var begun = Optional.ofNullable(last.get()).filter(replay -> replay.begins(bytes));
        var past = begun.isPresent() ? begun.get().past() : checkpointed(frames.getFirst());
        for (var frame : frames.subList(begun.map(replay -> replay.frames().size()).orElse(1),
                frames.size())) {
            for (var line : frame.lines(1)) {
                var applied = Apply.apply(past.state(), frame.number(), CommandCodec.command(line));
                if (!(applied.outcome() instanceof Outcome.Accepted)) {
                    return Optional.empty();
                }
                past = new PastState(applied.state(), frame.at(), CommandCodec.notes(line).dc());
            }
        }
        last = new SoftReference<>(new Replay(bytes, past));
        return Optional.of(past);
    }

    private static PastState checkpointed(JournalFrame frame) throws IOException {
        try (var in = frame.payload()) {
            var snapshot = StateCodec.read(in);
            return new PastState(snapshot.state(), frame.at(), JsonAt.root(snapshot.extras()).text("dc", ""));
        }
    }
}
