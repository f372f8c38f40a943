package org.quorate.state.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.monitor;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.record;
import static org.quorate.state.Story.result;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Failures;
import org.quorate.state.Outcome;
import org.quorate.state.Progress.Ending;
import org.quorate.state.Reloadable;
import org.quorate.state.Story;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Task;

/** Tests how action results change the state, and which results are accepted. */
class ResultTest {

    private static final Activity RUNS = new Activity.Active(Role.STARTED);
    private static final Activity INACTIVE = new Activity.Inactive();

    private final Story story = Story.ofMembers(3);

    private Ending ending(int number) {
        return story.state().progress().ending(story.action(number).id()).orElseThrow();
    }

    private static Work.Run as(Task task, Role role) {
        var run = start("n1", 1, "db");
        return new Work.Run(run.node(), run.incarnation(), run.resource(), task, Duration.ZERO, role,
                run.timeout());
    }

    @Test
    void aStartThatSucceededMakesItActive() {
        story.adopt(fresh(start("n1", 1, "db")));

        story.ended(1, 0);

        assertThat(story.activity("db", "n1")).isEqualTo(RUNS);
        assertThat(story.resource("db").on(n("n1")).operations()).containsOnlyKeys("start_0");
        assertThat(ending(1)).isEqualTo(Ending.SUCCEEDED);
    }

    @Test
    void aStartThatFailedIsCountedAndMayStillRun() {
        story.adopt(fresh(start("n1", 1, "db")));

        story.ended(1, 1);

        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Failing(Role.STARTED, "start_0"));
        assertThat(story.resource("db").on(n("n1")).failures())
                .containsEntry("start_0", new Failures(1, Story.record(new ActionId(1, 1), 1), 1));
        assertThat(story.owners("db")).isEqualTo("n1#1");
        assertThat(ending(1)).isEqualTo(Ending.FAILED);
    }

    @Test
    void aFailureChangesDecisionsAndASuccessDoesNot() {
        story.adopt(fresh(start("n1", 1, "db")), fresh(probe("n2", 1, "db")));
        var before = story.state().position().relevant();

        story.ended(2, 7);
        assertThat(story.state().position().relevant()).isEqualTo(before);

        story.ended(1, 1);
        assertThat(story.state().position().relevant()).isEqualTo(story.state().position().index());
    }

    @Test
    void aStopThatSucceededEndsOwnershipAndMonitors() {
        story.started("n1", 1, "db");
        story.adopt(fresh(monitor("n1", 1, "db")));
        story.ended(1, 0);
        story.adopt(fresh(stop("n1", 1, "db")));

        story.ended(1, 0);

        assertThat(story.activity("db", "n1")).isEqualTo(INACTIVE);
        assertThat(story.resource("db").on(n("n1")).operations()).isEmpty();
        assertThat(story.owners("db")).isEmpty();
    }

    @Test
    void aStopThatFailedBlocksAndKeepsTheOwner() {
        story.started("n1", 1, "db");
        story.adopt(fresh(stop("n1", 1, "db")));

        story.ended(1, 1);

        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.StopFailed(Role.STARTED));
        assertThat(story.owners("db")).isEqualTo("n1#1");
    }

    @Test
    void aStopReportedAfterTheNextStartIsIgnored() {
        story.started("n1", 1, "db");
        story.adopt(fresh(stop("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));

        story.ended(2, 0);
        story.ended(1, 0);

        assertThat(ending(1)).isEqualTo(Ending.SUCCEEDED);
        assertThat(story.activity("db", "n1")).isEqualTo(RUNS);
        assertThat(story.resource("db").on(n("n1")).operations()).containsOnlyKeys("start_0");
        assertThat(story.owners("db")).isEqualTo("n1#1");
    }

    @Test
    void aMonitorEndedByAStopBeforeItsFirstResultHasNone() {
        story.started("n1", 1, "db");
        story.adopt(fresh(monitor("n1", 1, "db")), fresh(stop("n1", 1, "db")),
                fresh(start("n1", 1, "db"), 2), fresh(monitor("n1", 1, "db"), 3));

        story.ended(2, 0);

        assertThat(ending(1)).isEqualTo(Ending.SUCCEEDED);
        assertThat(story.state().progress().hasEnded(story.action(4))).isFalse();
        assertThat(story.ended(1, 0)).isInstanceOf(Outcome.Duplicate.class);
        assertThat(story.resource("db").on(n("n1")).operations()).isEmpty();
    }

    @Test
    void aCancelForgetsTheMonitor() {
        story.started("n1", 1, "db");
        story.adopt(fresh(monitor("n1", 1, "db")));
        story.ended(1, 0);
        var known = story.resource("db").on(n("n1")).operations();
        assertThat(known).containsKey("monitor_10000");
        story.adopt(fresh(new Work.Cancel(n("n1"), i(1), Story.r("db"), "monitor_10000")));

        story.ended(1, 0);

        assertThat(story.resource("db").on(n("n1")).operations()).containsOnlyKeys("start_0");
    }

    @Test
    void promotesAndDemotes() {
        story.started("n1", 1, "db");
        story.adopt(fresh(as(Task.PROMOTE, Role.PROMOTED)));
        story.ended(1, 0);
        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Active(Role.PROMOTED));

        story.adopt(fresh(as(Task.DEMOTE, Role.UNPROMOTED)));
        story.ended(1, 0);
        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Active(Role.UNPROMOTED));
    }

    @Test
    void aReloadUpdatesTheDigestsOfTheStart() {
        story.started("n1", 1, "db");
        story.adopt(fresh(as(Task.RELOAD, Role.STARTED)));
        var reloadable = new Reloadable(new TreeSet<>(Set.of("a")), "others");

        story.apply(new Command.ActionResult(story.action(1).id(), n("n1"), i(1),
                record(story.action(1).id(), 0).with("new", reloadable), NOON));

        assertThat(story.activity("db", "n1")).isEqualTo(RUNS);
        assertThat(story.resource("db").on(n("n1")).operations()).containsOnlyKeys("start_0")
                .hasEntrySatisfying("start_0", start -> {
                    assertThat(start.digest()).isEqualTo("new");
                    assertThat(start.reloadable()).isEqualTo(reloadable);
                });
    }

    @Test
    void aReloadThatFailedFailsTheResource() {
        story.started("n1", 1, "db");
        story.adopt(fresh(as(Task.RELOAD, Role.STARTED)));

        story.ended(1, 1);

        assertThat(story.activity("db", "n1"))
                .isEqualTo(new Activity.Failing(Role.STARTED, "reload-agent_0"));
    }

    @Test
    void aPromotionThatFailedMayHavePromoted() {
        story.started("n1", 1, "db");
        story.adopt(fresh(as(Task.PROMOTE, Role.PROMOTED)));

        story.ended(1, 1);

        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Failing(Role.PROMOTED, "promote_0"));
    }

    @Test
    void aFirstMonitorResultThatIsBadFailsTheResource() {
        story.started("n1", 1, "db");
        story.adopt(fresh(monitor("n1", 1, "db")));

        story.ended(1, 7);

        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Failing(Role.STARTED, "monitor_10000"));
    }

    @Test
    void aResultCountsOnce() {
        story.adopt(fresh(start("n1", 1, "db")));
        story.ended(1, 1);

        assertThat(story.ended(1, 1)).isInstanceOf(Outcome.Duplicate.class);
        assertThat(story.ended(1, 0)).isInstanceOf(Outcome.Duplicate.class);

        assertThat(story.resource("db").on(n("n1")).failures())
                .containsEntry("start_0", new Failures(1, Story.record(new ActionId(1, 1), 1), 1));
    }

    @Test
    void aResultOfAnActionThatIsNoMoreInTheTransitionIsRefused() {
        story.adopt(fresh(probe("n1", 1, "db")));
        var late = result(story.action(1), 0);
        story.adopt(fresh(probe("n2", 1, "db")));

        assertThat(story.apply(late)).isInstanceOf(Outcome.Refused.class);

        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Unknown());
    }

    @Test
    void aResultOfALostIncarnationChangesNothing() {
        story.adopt(fresh(start("n1", 1, "db")));
        var late = result(story.action(1), 0);
        story.apply(lost("n1", 1));

        assertThat(story.apply(late)).isInstanceOf(Outcome.Duplicate.class);

        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Unknown());
    }

    @Test
    void onlyTheAssignedNodeMayReportAResult() {
        story.adopt(fresh(start("n1", 1, "db")));
        var id = story.action(1).id();

        assertThat(story.apply(new Command.ActionResult(id, n("n2"), i(1), record(id, 0), NOON)))
                .isInstanceOf(Outcome.Refused.class);

        assertThat(story.state().progress().hasEnded(story.action(1))).isFalse();
    }

    @Test
    void aBatchHasTheSameEffectAsSingleResults() {
        var story = Story.ofMembers(2).configure(Story.primitive("web"));
        story.adopt(fresh(Story.start("n1", 1, "db")), fresh(Story.start("n2", 1, "web")));
        var stale = new Command.ActionResult(new ActionId(99, 1), n("n1"), i(1),
                Story.record(new ActionId(99, 1), 0), NOON);

        var outcome = story.apply(new Command.ActionResults(
                List.of(stale, Story.result(story.action(1), 0), Story.result(story.action(2), 1)), NOON));

        assertThat(outcome).isInstanceOf(Outcome.Accepted.class);
        assertThat(story.activity("db", "n1")).isInstanceOf(Activity.Active.class);
        assertThat(story.activity("web", "n2")).isInstanceOf(Activity.Failing.class);
        assertThat(story.state().position().relevant()).isEqualTo(story.state().position().index());

        assertThat(story.apply(new Command.ActionResults(List.of(stale), NOON)))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(story.apply(new Command.ActionResults(List.of(Story.result(story.action(1), 0)), NOON)))
                .isInstanceOf(Outcome.Duplicate.class);
    }
}
