package org.quorate.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.monitor;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.start;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.history.HistoryEvent.Kind;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Story;
import org.quorate.state.apply.Apply;

class EntryEventsTest {

    private final Story story = Story.ofMembers(2);

    private record Line(Kind kind, String text) {}

    private List<Line> told(Command command) {
        var before = story.state();
        var applied = Apply.apply(before, before.position().index() + 1, command);
        return EntryEvents.of(new AppliedEntry(before, command, applied, EntryNotes.NONE), 30).stream()
                .map(event -> new Line(event.kind(), event.text())).toList();
    }

    private List<Line> ended(int exit, OpRecord.Status status, String why) {
        var action = story.action(1);
        var record = new OpRecord(action.id(), exit, status, NOON, Duration.ofMillis(120), why, "");
        var result = Story.result(action, exit);
        return told(new Command.ActionResult(action.id(), result.node(), result.incarnation(), record, NOON));
    }

    @Test
    void aTransitionIsReportedWithWhatItDoesAndWhy() {
        assertThat(told(story.next(fresh(start("n1", 1, "db")), fresh(probe("n2", 1, "db")))))
                .extracting(Line::text)
                .containsExactly("transition 1: 1 action and 1 probe or monitor",
                        "  start db on n1: it should run and runs nowhere");
    }

    @Test
    void aFailureIsReportedWithItsCodeAndTheAgentsReason() {
        story.adopt(fresh(start("n1", 1, "db")));

        assertThat(ended(1, OpRecord.Status.DONE, "port in use\u001b[2J\nsecond")).containsExactly(
                new Line(Kind.FAILURE,
                        "start db on n1 FAILED after 120ms: exit 1 (error), port in use\\x1b[2J\\nsecond"));
        assertThat(ended(1, OpRecord.Status.TIMED_OUT, "timed out after 120 ms")).containsExactly(
                new Line(Kind.FAILURE,
                        "start db on n1 FAILED after 120ms: timed out after 120 ms"));
        assertThat(ended(0, OpRecord.Status.DONE, ""))
                .containsExactly(new Line(Kind.RESULT, "start db on n1 is done after 120ms"));
    }

    @Test
    void aDegradedResultIsReported() {
        story.adopt(fresh(monitor("n1", 1, "db")));

        assertThat(ended(190, OpRecord.Status.DONE, "no mirror")).containsExactly(new Line(
                Kind.DEGRADED, "monitor db on n1: exit 190 (degraded), no mirror"));
    }

    @Test
    void aProbeThatFindsNothingIsRoutine() {
        story.adopt(fresh(probe("n1", 1, "db")));

        assertThat(ended(7, OpRecord.Status.DONE, "")).extracting(Line::kind)
                .containsExactly(Kind.ROUTINE);
        assertThat(ended(0, OpRecord.Status.DONE, ""))
                .containsExactly(
                        new Line(Kind.RESULT, "probe db on n1 found it running after 120ms"));
    }

    @Test
    void aLossIsReportedOnceWithItsReason() {
        var loss = lost("n1", 1);

        assertThat(told(loss)).singleElement().satisfies(line -> {
            assertThat(line.kind()).isEqualTo(Kind.NODE_LOST);
            assertThat(line.text()).startsWith("node n1 is lost: ");
        });
        story.apply(loss);
        assertThat(told(loss)).isEmpty();
    }
}
