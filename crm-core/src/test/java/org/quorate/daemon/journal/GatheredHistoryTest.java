package org.quorate.daemon.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.history.HistoryEvent;
import org.quorate.history.RecordedStory;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Story;

/** Here entries would wait for a day, unless something ends their wait. */
class GatheredHistoryTest {

    private final RecordedStory past = new RecordedStory();
    private final Path folder;
    private final HistoryStore store;
    private final long written;

    GatheredHistoryTest(@TempDir Path data) throws IOException {
        folder = data.resolve("history");
        var earlier = new HistoryStore(folder, HistoryLimits.USUAL, () -> past.now, Runnable::run);
        past.entries.forEach(entry -> earlier.record(entry, 0));
        written = lastInTheFiles();
        store = new HistoryStore(folder, HistoryLimits.USUAL, () -> past.now,
                GatheringWriter.start(Duration.ofDays(1)));
        past.crash("gone");
        past.entries.forEach(entry -> store.record(entry, 0));
    }

    @AfterEach
    void closeTheStore() {
        store.close();
    }

    private long lastInTheFiles() throws IOException {
        var journal = new Journal(folder, "events", Long.MAX_VALUE);
        journal.load();
        return journal.lastNumber();
    }

    private void awaitAllInTheFiles() {
        await().until(() -> lastInTheFiles() == past.entries.getLast().index());
    }

    @Test
    void aQuerySeesTheEntriesThatWait() throws IOException {
        assertThat(lastInTheFiles()).isEqualTo(written).isLessThan(past.entries.getLast().index());
        var events = new ArrayList<HistoryEvent>();

        store.events(Instant.MIN, events::add);

        assertThat(events).isEqualTo(past.events());
    }

    @Test
    void aScrapeEndsTheWait() {
        var _ = store.failovers();

        awaitAllInTheFiles();
    }

    @Test
    void aSnapshotEndsTheWait() {
        store.sync();

        awaitAllInTheFiles();
    }

    @Test
    void aLossOfQuorumEndsTheWait() {
        store.recordLocal(HistoryEvent.of(written, past.now, HistoryEvent.Kind.QUORUM_LOST, "no quorum"));

        awaitAllInTheFiles();
    }

    @Test
    void aCommitEndsTheWait() {
        past.commit("", new ConfigurationEdit.SetMeta(Story.r("db"), "priority", "1"));
        store.record(past.entries.getLast(), 0);

        awaitAllInTheFiles();
    }

    @Test
    void aLargeEntryEndsTheWaitBeforeTheQueueIsFull() {
        store.record(past.entries.getLast(), 1 << 20);

        awaitAllInTheFiles();
    }
}
