package org.quorate.daemon.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.history.AppliedEntry;
import org.quorate.model.Configuration;
import org.quorate.state.VersionedConfiguration;

/** Writes the three journals in one folder. For one thread. */
final class HistoryFolder {

    final EventJournal events;
    final VersionJournal versions;
    final StateJournal states;

    private final Path folder;
    private final HistoryLimits limits;

    HistoryFolder(Path folder, HistoryLimits limits) {
        this.folder = folder;
        this.limits = limits;
        events = new EventJournal(new Journal(folder, "events", limits.journalBytes()), new RecentEvents());
        versions = new VersionJournal(new Journal(folder, "versions", limits.journalBytes()),
                limits.versions());
        states = new StateJournal(new Journal(folder, "states", limits.journalBytes()));
    }

    List<Journal> journals() {
        return List.of(versions.journal(), states.journal(), events.journal());
    }

    /** Whether all three journals have this entry. Thread-safe. */
    boolean has(AppliedEntry entry) {
        return entry.index() <= Math.min(events.journal().lastNumber(), states.journal().lastNumber())
                && entry.after().cib().version() <= versions.journal().lastNumber();
    }

    void load() throws IOException {
        for (var journal : journals()) {
            journal.load();
        }
    }

    void sync() throws IOException {
        for (var journal : journals()) {
            journal.sync();
        }
    }

    /** Deletes a history that is ahead of a new entry. It belongs to an earlier cluster in this folder. */
    void clearIfAt(long newIndex) throws IOException {
        if (events.journal().lastNumber() >= newIndex) {
            for (var journal : journals()) {
                journal.clear();
            }
        }
    }

    /** Makes the folder, and fails if the disk is nearly full. */
    void prepare() throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectory(folder,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            load();
        }
        if (folder.toFile().getUsableSpace() < limits.reserveBytes()) {
            throw new IOException(
                    "less than " + (limits.reserveBytes() >> 20) + " MiB are free in " + folder);
        }
    }

    void record(AppliedEntry entry, Instant now) throws IOException {
        // A proposer whose clock is ahead must not hide the entries after it from queries by time.
        var at = entry.command().at().isAfter(now) ? now : entry.command().at();
        events.record(entry, at);
        try {
            states.record(entry, at);
        } finally {
            recordVersions(entry);
        }
        var oldest = now.minus(limits.age());
        events.journal().dropBefore(next -> next.at().isBefore(oldest));
        states.journal().dropBefore(next -> next.at().isBefore(oldest));
    }

    private void recordVersions(AppliedEntry entry) throws IOException {
        var before = entry.before().cib();
        long last = versions.journal().lastNumber();
        if (before.version() > last) {
            recordVersions(before, versions.configuration(last).orElse(null));
        }
        if (entry.after().cib().version() > versions.journal().lastNumber()) {
            recordVersions(entry.after().cib(), before.current());
        }
    }

    /**
     * Scrubs secrets before it records the version. After a crash in between, the version is still missing,
     * so both steps are repeated.
     */
    private void recordVersions(VersionedConfiguration cib, @Nullable Configuration previous)
            throws IOException {
        var scrub = new SecretScrub(previous == null ? Configuration.EMPTY : previous, cib.current());
        if (!scrub.isNeeded()) {
            versions.record(cib, previous);
            return;
        }
        versions.journal().rewrite(scrub);
        states.journal().rewrite(scrub);
        if (scrub.hasFoundAny()) {
            events.journal().rewrite(scrub);
        }
        long last = versions.journal().lastNumber();
        versions.record(cib,
                cib.version() == last + 1 ? previous : versions.configuration(last).orElse(null));
    }
}
