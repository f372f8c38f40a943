package org.quorate.daemon.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.HistoryEvent;
import org.quorate.history.RecordedStory;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.model.Parameter;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Story;

class HistoryStoreTest {

    private static final Duration MONTH = Duration.ofDays(30);

    private final RecordedStory past = new RecordedStory();
    private final Path folder;
    private HistoryLimits limits = HistoryLimits.USUAL;

    HistoryStoreTest(@TempDir Path data) {
        folder = data.resolve("history");
    }

    /** Simulates a daemon restart, with the log replayed from this entry. */
    private HistoryStore run(int from) {
        var store = new HistoryStore(folder, limits, () -> past.now, Runnable::run);
        past.entries.stream().skip(from).forEach(entry -> store.record(entry, 0));
        return store;
    }

    private static List<HistoryEvent> events(HistoryStore store) throws IOException {
        var events = new ArrayList<HistoryEvent>();
        store.events(Instant.MIN, events::add);
        return events;
    }

    private static List<String> gaps(HistoryStore store) throws IOException {
        return events(store).stream().filter(event -> event.kind() == HistoryEvent.Kind.GAP)
                .map(HistoryEvent::text).toList();
    }

    private List<Path> files() throws IOException {
        try (var files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private void commits(int count) {
        for (int i = 0; i < count; i++) {
            past.commit("", new ConfigurationEdit.SetMeta(Story.r("db"), "priority", Integer.toString(i)));
        }
    }

    @Test
    void givesBackEveryStateAndRecordsNothingTwiceWhenTheLogReplays() throws IOException {
        run(0);
        past.crash("gone");
        var failed = past.story.state();
        var then = past.now;
        past.tick();
        past.restart();

        var store = run(0);

        assertThat(events(store)).isEqualTo(past.events());
        assertThat(store.stateAt(then).orElseThrow().state().resources()).isEqualTo(failed.resources());
        for (var entry : past.entries) {
            assertThat(store.stateAfter(entry.index()).orElseThrow().state().resources())
                    .isEqualTo(entry.after().resources());
        }
        assertThat(store.stateAt(Story.NOON.minusMillis(1))).isEmpty();
        assertThat(run(0).lastDuration(Story.stop("n2", 1, "db"))).contains(Duration.ofMillis(40));
        for (var file : files()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 23, 150, 400, 100_000})
    void mendsTornFilesFromTheLog(int lostBytes) throws IOException {
        commits(3);
        run(0);
        for (var file : files()) {
            var bytes = Files.readAllBytes(file);
            Files.write(file, Arrays.copyOf(bytes, Math.max(0, bytes.length - lostBytes)));
        }

        var store = run(0);

        assertThat(events(store)).isEqualTo(past.events());
        assertThat(store.versions()).hasSize(4).allMatch(ConfigurationVersion::hasContent);
        assertThat(store.stateAt(past.now).orElseThrow().state().cib().version()).isEqualTo(4);
    }

    @Test
    void saysThatAFileIsDamaged() throws IOException {
        var store = run(0);
        var bytes = Files.readAllBytes(files().getFirst());
        bytes[bytes.length / 2] ^= 4;
        Files.write(files().getFirst(), bytes);

        assertThat(gaps(store)).singleElement().asString().contains("damaged");
    }

    @Test
    void aSnapshotLeavesAGapInEventsAndStatesButTheVersionsAreRebuilt() throws IOException {
        run(0);
        commits(2);
        var missed = past.story.state().configuration();
        var inGap = past.now;
        commits(3);

        var store = run(past.entries.size() - 1);

        assertThat(gaps(store)).singleElement().asString().contains("was away");
        assertThat(store.stateAt(inGap)).isEmpty();
        assertThat(store.stateAt(past.now)).isPresent();
        assertThat(store.configuration(3)).contains(missed);
    }

    @Test
    void versionsFromBeforeTheHistoryHaveNoContent() throws IOException {
        commits(3);

        var store = run(past.entries.size() - 1);

        assertThat(store.versions()).extracting(ConfigurationVersion::hasContent)
                .containsExactly(false, false, true, true);
        assertThat(store.configuration(2)).isEmpty();
    }

    @Test
    void stopsWritingWhenTheDiskIsNearlyFull() throws IOException {
        limits = new HistoryLimits(1000, MONTH, 1 << 20, Long.MAX_VALUE, 1 << 20);

        var store = run(0);

        assertThat(files()).isEmpty();
        assertThat(gaps(store)).singleElement().asString().contains("are free in");
    }

    @Test
    void goesOnWhenItCanWriteAgain() throws IOException {
        Files.createFile(folder);
        var store = run(0);
        assertThat(store.trouble()).isPresent();

        Files.delete(folder);

        assertThat(store.stateAt(past.now)).isPresent();
        assertThat(store.trouble()).isEmpty();
        assertThat(gaps(store)).hasSize(1);
    }

    @Test
    void aStuckWriterCostsEntriesAndNeverBlocks() throws IOException {
        var waiting = new ArrayList<Runnable>();
        var store = new HistoryStore(folder, new HistoryLimits(1000, MONTH, 1 << 20, 0, 10_000),
                () -> past.now, waiting::add);

        past.entries.forEach(entry -> store.record(entry, 0));

        assertThat(waiting).hasSize(3);
        waiting.forEach(Runnable::run);
        assertThat(gaps(run(past.entries.size() - 1))).hasSize(1);
    }

    @Test
    void keepsAThousandVersions() throws IOException {
        commits(1010);

        var store = run(0);

        assertThat(store.versions()).hasSize(1000);
        assertThat(store.configuration(12)).isPresent();
        assertThat(store.configuration(11)).isEmpty();
    }

    @Test
    void staysWithinItsSizeLimit() throws IOException {
        limits = new HistoryLimits(1000, MONTH, 12_000, 0, 1 << 20);
        commits(200);

        var store = run(0);

        assertThat(files().stream().mapToLong(file -> file.toFile().length()).sum())
                .isBetween(25_000L, 36_000L);
        assertThat(store.stateAt(past.now)).isPresent();
        assertThat(gaps(store)).singleElement().asString().contains("no longer kept");
    }

    @Test
    void keepsEventsForThirtyDaysAndVersionsLonger() throws IOException {
        for (int day = 0; day < 40; day++) {
            past.now = past.now.plus(Duration.ofDays(1));
            commits(1);
        }

        var store = run(0);

        assertThat(Duration.between(events(store).getFirst().at(), past.now).toDays()).isEqualTo(30);
        assertThat(store.configuration(1)).isPresent();
    }

    @Test
    void forgetsTheHistoryOfAnEarlierClusterInTheSameFolder() throws IOException {
        var store = run(0);

        store.recordNew(past.entries.getFirst());

        assertThat(events(store)).hasSize(1);
        assertThat(store.versions()).isEmpty();
    }

    @Test
    void noFileKeepsAValueThatIsSealedLater() throws IOException {
        var login = new Parameter(Story.primitive("db"), "login");
        past.commit("login=hunter22", new ConfigurationEdit.PutResource(login.set("hunter22")));
        past.crash("hunter22 is refused");
        run(0);
        assertThat(onDisk()).contains("hunter22");
        past.commit("stash", new ConfigurationEdit.PutResource(login.set("sealed:abc")));

        var store = run(0);

        assertThat(onDisk()).doesNotContain("hunter22");
        assertThat(store.stateAt(past.now.minusMillis(1))).isPresent();
    }

    @Test
    void aStateThatWasReadBeforeDoesNotKeepAnAlertsRecipientThatIsSealedLater() throws IOException {
        var alert = "alert chat /bin/true to ";
        past.commit("", CrmLanguage.parse(alert + "hunter22", AgentKnowledge.NONE).edits().getFirst());
        long index = past.entries.getLast().index();
        var store = run(0);
        assertThat(store.stateAfter(index).orElseThrow().toString()).contains("hunter22");

        past.commit("stash", CrmLanguage.parse(alert + "sealed:abc", AgentKnowledge.NONE).edits().getFirst());
        store.record(past.entries.getLast(), 0);

        assertThat(store.stateAfter(index).orElseThrow().toString()).doesNotContain("hunter22");
        assertThat(onDisk()).doesNotContain("hunter22");
    }

    private String onDisk() throws IOException {
        var text = new StringBuilder();
        for (var file : files()) {
            for (var frame : JournalFrame.parse(Files.readAllBytes(file))) {
                frame.lines(Integer.MAX_VALUE).forEach(line -> text.append(line.value().line()));
            }
        }
        return text.toString();
    }
}
