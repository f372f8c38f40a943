package org.quorate.daemon.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.api.control.ClusterHistory;
import org.quorate.history.AppliedEntry;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.Failovers;
import org.quorate.history.HistoryEvent;
import org.quorate.history.PastState;
import org.quorate.model.Configuration;
import org.quorate.state.Applied;
import org.quorate.state.Command;
import org.quorate.state.work.Work;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the history of this node. Callers never wait for the disk: they queue their entries, and the writer
 * does the rest. An entry that does not fit in the queue, or cannot be written, becomes a recorded gap.
 */
public final class HistoryStore implements ClusterHistory, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryStore.class);
    /** How long a query, and the end of the daemon, wait for the queue to be written. */
    private static final Duration CATCH_UP = Duration.ofSeconds(3);
    /** How long entries wait. If the daemon dies meanwhile, the next one gets them from the log. */
    private static final Duration GATHERING = Duration.ofSeconds(2);
    /** Entries do not wait once they fill this part of the queue. */
    private static final int GATHERED_PART = 8;
    /** How long a forecast or a scrape waits for the gathered entries. */
    private static final Duration GLANCE = Duration.ofMillis(200);
    /** Estimates of the memory that a queued entry holds. */
    private static final int BYTES_PER_ENTRY = 4096;
    private static final int BYTES_PER_RESOURCE = 200;
    private static final int BYTES_PER_ENCODED_BYTE = 8;

    private final HistoryFolder folder;
    private final HistoryLimits limits;
    private final InstantSource clock;
    private final Writer writer;
    private final AtomicLong queuedBytes = new AtomicLong();
    private volatile @Nullable AppliedEntry newest;
    /** Why the last write failed; empty if it did not. */
    private volatile String trouble = "";

    @FunctionalInterface
    private interface Writing {

        void run() throws IOException;
    }

    /** Runs one task at a time, in order, and may let them wait. */
    @FunctionalInterface
    interface Writer extends Executor {

        /** Ends the wait of the tasks so far. */
        default void hurry() {}

        /** Whether it runs tasks, which takes as long as the disk does. */
        default boolean isAtWork() {
            return false;
        }
    }

    HistoryStore(Path path, HistoryLimits limits, InstantSource clock, Writer writer) {
        this.limits = limits;
        this.clock = clock;
        this.writer = writer;
        folder = new HistoryFolder(path, limits);
        write(folder::load);
        submit(0, () -> write(folder.events::recall));
    }

    /** Opens the store and never fails. The folder is created with the first entry. */
    public static HistoryStore open(Path folder, InstantSource clock) {
        return new HistoryStore(folder, HistoryLimits.USUAL, clock, GatheringWriter.start(GATHERING));
    }

    /** Queues an entry, unless it is recorded already. For the log's thread. */
    public void record(AppliedEntry entry, int encodedBytes) {
        if (!folder.has(entry)) {
            long resources = entry.applied().weight() == Applied.Weight.RELEVANT
                    ? entry.after().configuration().resources().size()
                    : 0;
            var now = clock.instant();
            queue((long) BYTES_PER_ENCODED_BYTE * encodedBytes + BYTES_PER_RESOURCE * resources,
                    () -> folder.record(entry, now));
            // A commit may seal a secret that the files still have.
            if (entry.command() instanceof Command.EditConfiguration
                    || queuedBytes.get() > limits.queueBytes() / GATHERED_PART) {
                writer.hurry();
            }
        }
        newest = entry;
    }

    /** Queues this daemon's own join entry, which cannot be a replay. */
    public void recordNew(AppliedEntry entry) {
        queue(0, () -> {
            folder.clearIfAt(entry.index());
            folder.record(entry, clock.instant());
        });
        if (folder.has(entry)) {
            writer.hurry();
        }
        newest = entry;
    }

    /** Begins to put the entries so far on the disk, because no start will replay them any more. */
    public void sync() {
        submit(0, () -> {
            if (trouble.isEmpty()) {
                write(folder::sync);
            }
        });
        writer.hurry();
    }

    @Override
    public void recordLocal(HistoryEvent event) {
        queue(0, () -> folder.events.recordLocal(event));
        // No log has it, and the machine may be about to be reset.
        if (event.kind() != HistoryEvent.Kind.QUORUM_HELD) {
            writer.hurry();
        }
    }

    private void queue(long bytes, Writing writing) {
        submit(bytes, () -> write(() -> {
            folder.prepare();
            writing.run();
        }));
    }

    private void submit(long bytes, Runnable task) {
        if (queuedBytes.get() < limits.queueBytes()) {
            queuedBytes.addAndGet(BYTES_PER_ENTRY + bytes);
            writer.execute(() -> {
                queuedBytes.addAndGet(-BYTES_PER_ENTRY - bytes);
                task.run();
            });
        }
    }

    /** Catches write failures. A history fault must not end the daemon, because that would move resources. */
    private void write(Writing writing) {
        try {
            if (!trouble.isEmpty()) {
                folder.prepare();
                folder.load();
            }
            writing.run();
            trouble = "";
        } catch (IOException | RuntimeException e) {
            var why = e.getClass() == IOException.class ? String.valueOf(e.getMessage()) : e.toString();
            if (trouble.isEmpty()) {
                LOG.warn("the history is not recorded: {}", why);
            }
            trouble = why;
        }
    }

    /** Waits for the queue, and tries the newest entry again. Returns the index of that entry. */
    private long catchUp() {
        var entry = newest;
        if (entry != null && !folder.has(entry)) {
            queue(0, () -> folder.record(entry, clock.instant()));
        }
        awaitQueue(CATCH_UP);
        return entry == null ? 0 : entry.index();
    }

    private void awaitQueue(Duration limit) {
        var done = new CompletableFuture<Boolean>();
        submit(0, () -> done.complete(true));
        writer.hurry();
        done.completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    /** A stalled disk delays only the first caller. */
    private RecentEvents recent() {
        if (queuedBytes.get() > 0 && !writer.isAtWork()) {
            awaitQueue(GLANCE);
        }
        return folder.events.recent();
    }

    @Override
    public Optional<Duration> lastDuration(Work work) {
        return recent().duration(work);
    }

    @Override
    public Optional<Duration> reaction() {
        return recent().reaction();
    }

    @Override
    public Failovers.Tally failovers() {
        return recent().failovers();
    }

    @Override
    public Optional<String> trouble() {
        return Optional.of(trouble).filter(why -> !why.isEmpty());
    }

    @Override
    public void events(Instant since, Consumer<HistoryEvent> reader) throws IOException {
        long index = catchUp();
        var journal = folder.events.journal();
        boolean isBehind = journal.lastNumber() < index;
        folder.events.read(since, reader);
        if (isBehind) {
            reader.accept(EventJournal.gap(index, journal.lastAt(), clock.instant(),
                    trouble().orElse("they are not written yet")));
        }
    }

    @Override
    public List<ConfigurationVersion> versions() throws IOException {
        catchUp();
        return folder.versions.versions();
    }

    @Override
    public Optional<Configuration> configuration(long version) throws IOException {
        catchUp();
        return folder.versions.configuration(version);
    }

    @Override
    public Optional<PastState> stateAt(Instant time) throws IOException {
        return folder.states.at(time, catchUp());
    }

    @Override
    public Optional<PastState> stateAfter(long index) throws IOException {
        catchUp();
        return folder.states.after(index);
    }

    @Override
    public void close() {
        catchUp();
    }
}
