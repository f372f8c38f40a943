package org.quorate.daemon.journal;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.HistoryJson;
import org.quorate.history.ChangedObjects;
import org.quorate.history.ConfigurationVersion;
import org.quorate.model.Configuration;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;
import org.quorate.state.ConfigurationChange;
import org.quorate.state.VersionedConfiguration;

/**
 * The versions of the configuration. A frame has the version as its number. Its first line describes the
 * commit. Its second line, if there is one, is the whole configuration.
 */
record VersionJournal(Journal journal, int mostVersions) {

    /**
     * Records the versions up to that of {@code cib}. Those that this node missed are rebuilt from the edits
     * in the state, if it has the version before them.
     *
     * @param previous the configuration of the last recorded version; null if that is not known
     */
    void record(VersionedConfiguration cib, @Nullable Configuration previous) throws IOException {
        var known = Optional.ofNullable(previous);
        for (var change : cib.history()) {
            if (change.version() <= journal.lastNumber()) {
                continue;
            }
            var before = known.filter(_ -> change.version() == journal.lastNumber() + 1);
            known = change.version() == cib.version()
                    ? Optional.of(cib.current())
                    : before.flatMap(base -> edited(base, change));
            var version = ConfigurationVersion.withoutContent(change);
            var lines = known.map(after -> List.of(
                    HistoryJson.json(version.withContent(
                            before.map(base -> ChangedObjects.between(base, after)).orElse(List.of()))),
                    ConfigurationJson.json(after))).orElseGet(() -> List.of(HistoryJson.json(version)));
            journal.add(JournalFrame.ofLines(change.version(), Instant.EPOCH, lines));
        }
        journal.dropBefore(next -> next.number() <= oldest());
    }

    private static Optional<Configuration> edited(Configuration base, ConfigurationChange change) {
        return ConfigurationEdits.apply(base, change.edits()) instanceof EditResult.Edited(var after)
                ? Optional.of(after)
                : Optional.empty();
    }

    private long oldest() {
        return journal.lastNumber() - mostVersions + 1;
    }

    /** The recorded versions, oldest first. */
    List<ConfigurationVersion> versions() throws IOException {
        var versions = new ArrayList<ConfigurationVersion>();
        for (var segment : journal.segments()) {
            for (var frame : segment.frames()) {
                if (frame.number() >= oldest()) {
                    versions.add(HistoryJson.version(frame.lines(1).getFirst()));
                }
            }
        }
        return versions;
    }

    Optional<Configuration> configuration(long version) throws IOException {
        var segment = journal.segments().reversed().stream().filter(each -> each.number() <= version)
                .findFirst();
        if (segment.isEmpty() || version < oldest()) {
            return Optional.empty();
        }
        var frame = segment.get().frames().stream().filter(each -> each.number() == version).findFirst();
        return frame.isEmpty()
                ? Optional.empty()
                : frame.get().lines(2).stream().skip(1).findFirst().map(ConfigurationJson::configuration);
    }
}
