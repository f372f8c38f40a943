package org.quorate.state.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.start;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Progress.Ending;
import org.quorate.state.RuleChange;
import org.quorate.state.Story;

/** Tests the results of probes, and the reattachment of resources that they find running. */
class ProbeResultTest {

    private static final Activity RUNS = new Activity.Active(Role.STARTED);
    private static final Activity INACTIVE = new Activity.Inactive();

    private final Story story = Story.ofMembers(3);

    private Ending ending(int number) {
        return story.state().progress().ending(story.action(number).id()).orElseThrow();
    }

    @Test
    void anEmptyProbeReportedAfterTheNextStartIsIgnored() {
        story.adopt(fresh(probe("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));

        story.ended(2, 0);
        story.ended(1, 7);

        assertThat(ending(1)).isEqualTo(Ending.SUCCEEDED);
        assertThat(story.activity("db", "n1")).isEqualTo(RUNS);
        assertThat(story.owners("db")).isEqualTo("n1#1");
    }

    @Test
    void anInconclusiveProbeMeansStoppedIfTheNodeNeverOwnedTheResource() {
        for (int blind : new int[]{2, 5}) {
            story.refresh("db");
            story.adopt(fresh(probe("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));
            story.ended(1, blind);

            assertThat(story.activity("db", "n1")).isEqualTo(INACTIVE);
            assertThat(ending(1)).as("no start follows it").isEqualTo(Ending.FAILED);
        }
    }

    @Test
    void anInconclusiveProbeKeepsAnEarlierIncarnationAsOwner() {
        for (int blind : new int[]{2, 5}) {
            var told = Story.ofMembers(3).started("n1", 1, "db");
            told.apply(joined("n1", 2));
            told.adopt(fresh(probe("n1", 2, "db")));

            told.ended(1, blind);

            assertThat(told.owners("db")).isEqualTo("n1#2");
            assertThat(told.activity("db", "n1")).isEqualTo(new Activity.Failing(Role.STARTED, "monitor_0"));
        }
    }

    @Test
    void anInconclusiveProbeKeepsItsNodeAsOwner() {
        story.started("n1", 1, "db");
        story.adopt(fresh(probe("n1", 1, "db")));

        story.ended(1, 5);

        assertThat(story.owners("db")).isEqualTo("n1#1");
        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Failing(Role.STARTED, "monitor_0"));
    }

    @Test
    void anEmptyProbeDoesNotEndAGrantWhoseStartMayStillRun() {
        story.adopt(fresh(start("n1", 1, "db")));
        story.adopt(carried(story.action(1)), fresh(probe("n1", 1, "db")));

        story.ended(2, 7);

        assertThat(story.owners("db")).isEqualTo("n1#1");
    }

    @ParameterizedTest
    @CsvSource({"2, FAILED", "5, FAILED", "7, SUCCEEDED"})
    void aProbeThatFindsNothingIsNoFailure(int exit, Ending ending) {
        story.adopt(fresh(probe("n1", 1, "db")));

        story.ended(1, exit);

        assertThat(story.activity("db", "n1")).isEqualTo(INACTIVE);
        assertThat(story.resource("db").on(n("n1")).failures()).isEmpty();
        assertThat(ending(1)).isEqualTo(ending);
    }

    @Test
    void aProbeOfAnAgentThatIsNotInstalledFindsNothing() {
        story.adopt(fresh(probe("n1", 1, "db")));
        var id = story.action(1).id();
        var missing = new OpRecord(id, 5, OpRecord.Status.NOT_INSTALLED, NOON, Duration.ZERO, "", "");

        story.apply(new Command.ActionResult(id, n("n1"), i(1), missing, NOON));

        assertThat(story.activity("db", "n1")).isEqualTo(INACTIVE);
    }

    @Test
    void aProbeFindsARole() {
        story.adopt(fresh(probe("n1", 1, "db")), fresh(probe("n2", 1, "db")), fresh(probe("n3", 1, "db")));

        story.ended(1, 8);
        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Active(Role.PROMOTED));

        story.ended(2, 9);
        assertThat(story.activity("db", "n2")).isEqualTo(new Activity.Failing(Role.PROMOTED, "monitor_0"));

        story.ended(3, 1);
        assertThat(story.activity("db", "n3")).isEqualTo(new Activity.Failing(Role.STARTED, "monitor_0"));
        assertThat(ending(3)).isEqualTo(Ending.FAILED);
    }

    @Test
    void aResourceFoundByALaterIncarnationIsReattached() {
        story.started("n1", 1, "db");
        story.apply(joined("n1", 2));
        story.adopt(fresh(probe("n1", 2, "db")));

        story.ended(1, 0);

        assertThat(story.activity("db", "n1")).isEqualTo(RUNS);
        assertThat(story.owners("db")).isEqualTo("n1#2");
    }

    @Test
    void aResourceIsNotReattachedAfterAStartElsewhereWasAdopted() {
        story.started("n1", 1, "db");
        story.apply(joined("n1", 2));
        story.adopt(fresh(start("n2", 1, "db")), fresh(probe("n1", 2, "db")));

        story.ended(2, 0);

        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Failing(Role.STARTED, "monitor_0"));
        assertThat(story.owners("db")).isEqualTo("n2#1 n1#2");
    }

    @Test
    void aPositiveProbeBlocksActionsPlannedForAStoppedResource() {
        story.adopt(fresh(probe("n1", 1, "db")));

        story.ended(1, 0);

        assertThat(story.activity("db", "n1")).isEqualTo(RUNS);
        assertThat(ending(1)).isEqualTo(Ending.FAILED);
        assertThat(story.resource("db").on(n("n1")).failures()).isEmpty();
    }

    @Test
    void aLaterIncarnationThatFindsNothingClearsTheEarlier() {
        story.started("n1", 1, "db");
        story.apply(lost("n1", 1));
        story.apply(joined("n1", 2));
        assertThat(story.owners("db")).isEqualTo("n1#1(lost)");
        story.adopt(fresh(probe("n1", 2, "db")));

        story.ended(1, 7);

        assertThat(story.owners("db")).isEmpty();
    }

    /** It runs on n1, a failed probe has made n2 a possible owner too, and both probe again. */
    private static Story refreshedAfterAFailedProbe(Story told) {
        told.started("n1", 1, "db").ran(probe("n2", 1, "db"), 1).refresh("db");
        told.adopt(fresh(probe("n1", 1, "db")), fresh(probe("n2", 1, "db")));
        return told;
    }

    @ParameterizedTest
    @CsvSource({"1, 7", "2, 7", "1, 1", "2, 1", "1, 0", "2, 0"})
    void aRefreshLeavesTheFirstOwnerHealthyInAnyOrderOfResults(int first, int exitOnN2) {
        var told = refreshedAfterAFailedProbe(Story.ofMembers(3));

        for (int number : new int[]{first, 3 - first}) {
            told.ended(number, number == 1 ? 0 : exitOnN2);
        }

        assertThat(told.activity("db", "n1")).isEqualTo(RUNS);
        assertThat(told.activity("db", "n2"))
                .isEqualTo(exitOnN2 == 7 ? INACTIVE : new Activity.Failing(Role.STARTED, "monitor_0"));
    }

    @Test
    void besideAnEarlierReleaseTheFirstOwnerCountsAsFoundSecond() {
        var told = refreshedAfterAFailedProbe(Story.ofEarlier(RuleChange.FREEZES.level(), 3));

        told.ended(1, 0);

        assertThat(told.activity("db", "n1")).isInstanceOf(Activity.Failing.class);
    }
}
