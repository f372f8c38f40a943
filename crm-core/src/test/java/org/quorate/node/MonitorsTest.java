package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.monitor;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Failures;
import org.quorate.state.Story;
import org.quorate.state.work.Work;

/** Recurring monitors on a node. */
class MonitorsTest {

    private final OneNode node = OneNode.member();
    private final Story story = node.story;

    @BeforeEach
    void dbRuns() {
        node.running("db");
    }

    /** Starts a monitor of db, and returns its ticket. */
    private long begin() {
        story.adopt(fresh(monitor("n1", 1, "db")));
        node.observeState();
        var begun = node.all(NodeEffect.StartMonitor.class);
        assertThat(begun).hasSize(1);
        return begun.getFirst().ticket();
    }

    private long watched() {
        var ticket = begin();
        reported(ticket, ExitCode.OK);
        node.commit();
        return ticket;
    }

    private void reported(long ticket, ExitCode exit) {
        node.tell(new NodeEvent.MonitorReported(ticket, new AgentOutcome.Exited(exit, "", ""),
                Duration.ZERO));
    }

    private Activity activity() {
        return story.activity("db", "n1");
    }

    @Test
    void theFirstResultIsThatOfTheAction() {
        var ticket = begin();

        reported(ticket, ExitCode.OK);

        assertThat(node.commands()).singleElement().isInstanceOf(Command.ActionResult.class);
    }

    @Test
    void aChangeIsReported() {
        var ticket = watched();

        reported(ticket, ExitCode.NOT_RUNNING);
        node.commit();

        assertThat(activity()).isEqualTo(new Activity.Failing(Role.STARTED, "monitor_10000"));
    }

    @Test
    void aChangeIsNotReportedBeforeTheLogHasTheFirstResult() {
        var ticket = begin();
        reported(ticket, ExitCode.OK);
        var first = node.submitted().getFirst();

        reported(ticket, ExitCode.NOT_RUNNING);
        assertThat(node.commands()).isEmpty();
        story.apply(first.command());
        node.observeState();

        assertThat(node.commands()).singleElement().isInstanceOf(Command.MonitorChanged.class);
    }

    /** This happens after a definition change: the log still has the previous monitor's last result. */
    @Test
    void aChangeOfAMonitorThatReplacesAnotherWaitsForItsOwnFirstResult() {
        watched();
        var second = begin();
        reported(second, ExitCode.OK);
        var first = node.submitted().getFirst();

        reported(second, ExitCode.NOT_RUNNING);
        assertThat(node.commands()).isEmpty();
        node.tell(new NodeEvent.Answered(first, story.apply(first.command())));
        node.observeState();
        node.commit();

        assertThat(activity()).isEqualTo(new Activity.Failing(Role.STARTED, "monitor_10000"));
    }

    @Test
    void changesAreReportedOneAfterTheOther() {
        var ticket = watched();
        reported(ticket, ExitCode.NOT_RUNNING);
        var failure = node.submitted().getFirst();

        reported(ticket, ExitCode.OK);
        assertThat(node.commands()).isEmpty();
        node.tell(new NodeEvent.NotAnswered(failure, "no leader"));
        assertThat(node.commands()).isEmpty();
        node.tell(new NodeEvent.Answered(failure, story.apply(failure.command())));
        assertThat(node.commands()).hasSize(1);
        node.commit();

        assertThat(activity()).isEqualTo(new Activity.Active(Role.STARTED));
        assertThat(story.resource("db").on(n("n1")).failures())
                .hasEntrySatisfying("monitor_10000", failures -> assertThat(failures.count()).isEqualTo(1));
    }

    @Test
    void ofManyChangesTheLastIsReported() {
        var ticket = watched();
        reported(ticket, ExitCode.NOT_RUNNING);

        for (var more = 0; more < 101; more++) {
            reported(ticket, more % 2 == 0 ? ExitCode.OK : ExitCode.NOT_RUNNING);
        }

        var monitor = Optional.ofNullable(node.local.monitors().get(ticket)).orElseThrow();
        assertThat(monitor.waiting()).hasSizeLessThanOrEqualTo(LocalState.RunningMonitor.MOST_WAITING)
                .last().satisfies(last -> assertThat(last.exit()).isZero());
    }

    @Test
    void changesOfARestartedMonitorAreAccepted() {
        var first = watched();
        reported(first, ExitCode.NOT_RUNNING);
        node.commit();
        story.adopt(fresh(stop("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));
        node.observeState();
        node.ended(1, ExitCode.OK);
        node.commit();
        node.ended(2, ExitCode.OK);
        node.commit();
        var second = watched();

        reported(second, ExitCode.NOT_RUNNING);
        node.commit();

        assertThat(activity()).isEqualTo(new Activity.Failing(Role.STARTED, "monitor_10000"));
        assertThat(story.resource("db").on(n("n1")).failures().values()).extracting(Failures::count)
                .containsExactly(2);
    }

    @Test
    void aStopEndsTheMonitor() {
        var ticket = watched();
        story.adopt(fresh(stop("n1", 1, "db")));

        node.observeState();
        assertThat(node.all(NodeEffect.CancelMonitor.class))
                .containsExactly(new NodeEffect.CancelMonitor(ticket));

        reported(ticket, ExitCode.NOT_RUNNING);
        assertThat(node.commands()).isEmpty();
    }

    @Test
    void aStopEndsTheMonitorOfItsResourceAlone() {
        story.configure(Story.primitive("db"), Story.primitive("fs"), Story.primitive("web"));
        node.running("fs").running("web");
        story.adopt(fresh(monitor("n1", 1, "db")), fresh(monitor("n1", 1, "fs")),
                fresh(monitor("n1", 1, "web")));
        node.observeState();
        var begun = node.all(NodeEffect.StartMonitor.class);
        story.adopt(fresh(stop("n1", 1, "fs")));

        node.observeState();

        assertThat(node.all(NodeEffect.CancelMonitor.class))
                .containsExactly(new NodeEffect.CancelMonitor(begun.get(1).ticket()));
        assertThat(node.local.monitors()).hasSize(2);
    }

    @Test
    void aMonitorStoppedBeforeItsFirstResultIsNotRestarted() {
        begin();
        story.adopt(carried(story.action(1)), fresh(stop("n1", 1, "db")));
        node.observeState();

        node.ended(2, ExitCode.OK);
        node.commit();

        assertThat(node.local.monitors()).isEmpty();
        assertThat(node.local.actions().failed()).isEmpty();
        assertThat(story.state().progress().endings()).hasSize(2);
    }

    @Test
    void theEndOfAMonitorThatHadItsResultIsNoFailure() {
        watched();
        story.adopt(fresh(new Work.Cancel(n("n1"), i(1), r("db"), "monitor_10000")));

        node.observeState();

        assertThat(node.all(NodeEffect.CancelMonitor.class)).hasSize(1);
        assertThat(node.local.actions().failed()).isEmpty();
        node.commit();
        assertThat(story.resource("db").on(n("n1")).operations()).containsOnlyKeys("start_0");
    }

    @Test
    void aRefreshEndsTheMonitor() {
        var ticket = watched();
        story.apply(new Command.Forget("f", Command.What.REFRESH, List.of(r("db")), List.of(), Story.NOON));

        node.observeState();

        assertThat(node.all(NodeEffect.CancelMonitor.class))
                .containsExactly(new NodeEffect.CancelMonitor(ticket));
    }

    @Test
    void theDigestIsKeptWhenTheOutcomeChanges() {
        var ticket = watched();
        var digest = digest();
        assertThat(digest).isNotEmpty();

        reported(ticket, ExitCode.NOT_RUNNING);
        node.commit();

        assertThat(digest()).isEqualTo(digest);
    }

    private String digest() {
        return Optional.ofNullable(story.resource("db").on(n("n1")).operations().get("monitor_10000"))
                .orElseThrow().digest();
    }

    @Test
    void aCancelEndsOnlyTheMonitorThatItNames() {
        story.adopt(Stream.of(1, 2, 3).map(seconds -> fresh(new Work.Run(Story.n("n1"), Story.i(1),
                Story.r("db"), Work.Task.MONITOR, Duration.ofSeconds(seconds), Role.STARTED, Story.TIMEOUT)))
                .toArray(Story.Draft[]::new));
        node.observeState();
        long second = node.all(NodeEffect.StartMonitor.class).get(1).ticket();

        story.adopt(fresh(new Work.Cancel(Story.n("n1"), Story.i(1), Story.r("db"), "monitor_2000")));
        node.observeState();

        assertThat(node.all(NodeEffect.CancelMonitor.class))
                .containsExactly(new NodeEffect.CancelMonitor(second));
    }
}
