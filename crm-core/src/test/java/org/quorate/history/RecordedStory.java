package org.quorate.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Outcome;
import org.quorate.state.Story;
import org.quorate.state.apply.Apply;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;

/** A {@link Story} whose entries are kept. Each result and each commit comes 100 ms after the last. */
public final class RecordedStory {

    public final Story story = new Story();
    public final List<AppliedEntry> entries = new ArrayList<>();
    public Instant now = Story.NOON;

    /** Nodes n1 and n2, and a primitive db that runs and is monitored on n1. */
    public RecordedStory() {
        apply(Story.joined("n1", 1, Story.TRAITS));
        apply(Story.joined("n2", 1, Story.TRAITS));
        commit("create db", new ConfigurationEdit.PutResource(Story.primitive("db")));
        run(Story.start("n1", 1, "db"), Story.monitor("n1", 1, "db"));
    }

    public void apply(Command command) {
        apply(command, EntryNotes.NONE);
    }

    void apply(Command command, EntryNotes notes) {
        var before = story.state();
        assertThat(story.apply(command)).isInstanceOf(Outcome.Accepted.class);
        var applied = Apply.apply(before, before.position().index() + 1, command);
        entries.add(new AppliedEntry(before, command, applied, notes));
    }

    public Instant tick() {
        now = now.plusMillis(100);
        return now;
    }

    public void commit(String message, ConfigurationEdit... edits) {
        apply(new Command.EditConfiguration("key" + entries.size(), tick(), Story.ORIGIN, message, -1,
                List.of(edits)));
    }

    /** Adopts the actions, each after the one before it. */
    public void adopt(Work... works) {
        var drafts = IntStream.range(0, works.length)
                .mapToObj(i -> i == 0 ? Story.fresh(works[i]) : Story.fresh(works[i], i))
                .toArray(Story.Draft[]::new);
        apply(new Command.AdoptTransition(story.next(drafts).transition(), now),
                new EntryNotes("n2", Map.of()));
    }

    public void run(Work... works) {
        adopt(works);
        IntStream.rangeClosed(1, works.length).forEach(number -> apply(result(number, 0)));
    }

    public Command.ActionResult result(int number, int exit) {
        var plain = Story.result(story.action(number), exit);
        return new Command.ActionResult(plain.action(), plain.node(), plain.incarnation(),
                record(plain.action(), exit), now);
    }

    private OpRecord record(ActionId action, int exit) {
        return new OpRecord(action, exit, OpRecord.Status.DONE, tick(), Duration.ofMillis(40), "", "");
    }

    /** The monitor of db on n1 finds it dead. */
    public void crash(String output) {
        var monitor = story.resource("db").on(Story.n("n1")).operations().get("monitor_10000");
        apply(new Command.MonitorChanged(Story.n("n1"), Story.i(1), Story.r("db"), "monitor_10000",
                entries.size(), record(Objects.requireNonNull(monitor).action(), 7), now),
                new EntryNotes("", Map.of(EntryNotes.key("db"), output)));
    }

    public void restart() {
        run(Story.stop("n1", 1, "db"), Story.start("n1", 1, "db"), Story.monitor("n1", 1, "db"));
    }

    public List<HistoryEvent> events() {
        return entries.stream().flatMap(entry -> RecordedEvents.of(entry).stream()).toList();
    }
}
