package org.quorate.daemon.journal;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.codec.HistoryJson;
import org.quorate.history.AppliedEntry;
import org.quorate.history.HistoryEvent;
import org.quorate.history.RecordedEvents;

/**
 * Stores the events. A frame holds the events of one log entry, one per line, and has the entry's index as
 * its number.
 */
record EventJournal(Journal journal, RecentEvents recent) {

    private static final String DAMAGED = "a file of the history is damaged";
    /** How many bytes of the newest events are read at startup, for {@link RecentEvents}. */
    private static final long RECALLED_BYTES = 256 << 10;

    void recall() throws IOException {
        var segments = journal.segments();
        int first = segments.size();
        for (long bytes = 0; first > 0 && bytes < RECALLED_BYTES; first--) {
            bytes += segments.get(first - 1).size();
        }
        for (var segment : segments.subList(first, segments.size())) {
            read(segment, recent::note);
        }
    }

    /** Skips an entry that the log replays. Records a gap if entries before this one are missing. */
    void record(AppliedEntry entry, Instant at) throws IOException {
        if (entry.index() <= journal.lastNumber()) {
            return;
        }
        var events = new ArrayList<HistoryEvent>();
        if (entry.before().position().index() > journal.lastNumber()) {
            events.add(gap(entry.index(), journal.lastAt(), at, journal.lastNumber() == 0
                    ? "the history of this node begins here"
                    : "this node was away, or could not write its history"));
        }
        events.addAll(RecordedEvents.of(entry));
        events.forEach(recent::note);
        var lines = events.stream().map(HistoryJson::json).toList();
        journal.add(lines.isEmpty()
                ? JournalFrame.mark(entry.index(), at)
                : JournalFrame.ofLines(entry.index(), at, lines));
    }

    /** Records an event that is not in the log. */
    void recordLocal(HistoryEvent event) throws IOException {
        recent.note(event);
        journal.add(JournalFrame.ofLines(journal.lastNumber(), event.at(), List.of(HistoryJson.json(event))));
    }

    static HistoryEvent gap(long index, Instant since, Instant until, String why) {
        return HistoryEvent.of(index, until, HistoryEvent.Kind.GAP,
                "GAP: events before this one are missing: " + why + "; another node may have them")
                .with(HistoryEvent.Fact.SINCE, since.toString());
    }

    void read(Instant since, Consumer<HistoryEvent> reader) throws IOException {
        var segments = journal.segments();
        if (!segments.isEmpty() && segments.getFirst().sequence() > 1) {
            var first = segments.getFirst();
            reader.accept(gap(first.number(), Instant.EPOCH, first.at(), "they are no longer kept"));
        }
        for (int i = 0; i < segments.size(); i++) {
            if (i + 1 == segments.size()) {
                long recorded = journal.lastNumber();
                var frames = read(segments.get(i), reader);
                boolean isLast = journal.segments().reversed().indexOf(segments.get(i)) == 0;
                if (isLast && !frames.isEmpty() && frames.getLast().number() < recorded) {
                    reader.accept(gap(recorded, frames.getLast().at(), journal.lastAt(), DAMAGED));
                }
            } else if (!segments.get(i + 1).at().isBefore(since)) {
                readClosed(segments.get(i), segments.get(i + 1), reader);
            }
        }
    }

    private static void readClosed(Journal.Segment segment, Journal.Segment next,
            Consumer<HistoryEvent> reader) throws IOException {
        var frames = read(segment, reader);
        if (frames.isEmpty() || next.sequence() != segment.sequence() + 1
                || frames.stream().mapToLong(JournalFrame::size).sum() < segment.size()) {
            var since = frames.isEmpty() ? segment.at() : frames.getLast().at();
            reader.accept(gap(next.number(), since, next.at(), DAMAGED));
        }
    }

    private static List<JournalFrame> read(Journal.Segment segment, Consumer<HistoryEvent> reader)
            throws IOException {
        var frames = segment.frames();
        for (var frame : frames) {
            frame.lines(Integer.MAX_VALUE).forEach(line -> reader.accept(HistoryJson.event(line)));
        }
        return frames;
    }
}
