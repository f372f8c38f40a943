package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.monitor;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.promote;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Story;
import org.quorate.state.work.Work;

/** Who may have an instance promoted, also where the cluster has not asked for that. */
class PromotionOwnersTest {

    private static final int PROMOTED = 8;

    private final Story story = Story.ofMembers(3);

    private void runTwoUniqueInstances() {
        story.crm("clone dbs db meta promotable=true globally-unique=true clone-max=2")
                .started("n1", 1, "db:0")
                .started("n2", 1, "db:1");
    }

    private void monitorSays(int sequence, int exit) {
        story.apply(new Command.MonitorChanged(n("n1"), i(1), r("db"), "monitor_10000", sequence,
                Story.record(story.action(1).id(), exit), NOON));
    }

    @ParameterizedTest
    @CsvSource({"8, n1#1", "9, n1#1", "191, n1#1", "1, ''"})
    void aStartThatSaysPromotedMakesAnOwner(int exit, String owners) {
        story.crm("clone dbs db meta promotable=true").ran(start("n1", 1, "db"), exit);

        assertThat(story.owners("db")).isEqualTo(owners);
    }

    @Test
    void aMonitorThatSaysPromotedMakesAnOwnerThatOnlyFencingEnds() {
        story.crm("clone dbs db meta promotable=true").started("n1", 1, "db").ran(monitor("n1", 1, "db"), 0);

        monitorSays(1, PROMOTED);

        assertThat(story.owner("db", "n1").requiresFencing()).isTrue();
        assertThat(story.owner("db", "n1").promotion()).isEmpty();
    }

    @Test
    void aPromotedInstanceIsWellAgainWhenItsMonitorIs() {
        story.crm("clone dbs db meta promotable=true").started("n1", 1, "db").ran(promote("n1", 1, "db"), 0)
                .ran(new Work.Run(n("n1"), i(1), r("db"), Work.Task.MONITOR, Duration.ofSeconds(10),
                        Role.PROMOTED, Story.TIMEOUT), PROMOTED);
        monitorSays(1, 0);

        monitorSays(2, PROMOTED);

        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Active(Role.PROMOTED));
    }

    @Test
    void aProbeThatFailsMayHaveMetAPromotedInstance() {
        story.crm("clone dbs db meta promotable=true").ran(probe("n1", 1, "db"), 1);

        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Failing(Role.UNPROMOTED, "monitor_0"));
        assertThat(story.owners("db")).isEqualTo("n1#1");
    }

    @Test
    void aPromotionKeepsTheGrantOfItsOwnStart() {
        runTwoUniqueInstances();
        story.apply(lost("n1", 1));
        story.adopt(fresh(start("n3", 1, "db:0")), fresh(promote("n3", 1, "db:0"), 1));

        assertThat(story.owner("db:0", "n3").grantedBy()).isEqualTo(story.action(1).id());
        assertThat(story.owner("db:0", "n3").promotion()).map(PossibleOwner.Grant::by)
                .hasValue(story.action(2).id());
        assertThat(story.owner("db:0", "n1").promotion()).isEmpty();
    }

    @Test
    void aDemotionEndsNoPromotionThatStillRuns() {
        runTwoUniqueInstances();
        var demote = Story.demote("n1", 1, "db:0");
        story.adopt(fresh(promote("n1", 1, "db:0")), fresh(demote, 1));

        assertThat(Owners.demoted(story.state(), demote, story.action(2).id()))
                .isEqualTo(story.resource("db:0"));
    }

    @Test
    void aPromotionThatAskedNobodyClearsNoLostOne() {
        story.crm("primitive db ocf:quorate:Dummy meta exclusivity=at-least-one");
        runTwoUniqueInstances();
        story.ran(promote("n1", 1, "db:0"), 0).apply(lost("n1", 1));

        story.ran(promote("n2", 1, "db:1"), 0);

        assertThat(story.owner("db:0", "n1").promotion()).isPresent();
    }

    @Test
    void aPromotionClearsNoneThatWasLostAfterItsOwnAdoption() {
        runTwoUniqueInstances();
        story.ran(promote("n1", 1, "db:0"), 0).apply(lost("n1", 1));
        var earlier = story.action(1).id();
        story.adopt(fresh(promote("n2", 1, "db:1")));

        assertThat(Owners.promotionsTakenOver(story.state(), promote("n2", 1, "db:1"), earlier))
                .isEqualTo(story.state());
    }

    @Test
    void onlyAPromotionOnAnotherNodeConflictsWithOneHere() {
        runTwoUniqueInstances();
        story.ran(promote("n1", 1, "db:0"), 0);
        assertThat(OtherOwner.isAnyElsewhere(story.state(), r("db:1"), n("n2"))).isFalse();

        story.ran(stop("n2", 1, "db:1"), 0).ran(probe("n1", 1, "db:1"), PROMOTED);

        assertThat(OtherOwner.isAnyElsewhere(story.state(), r("db:1"), n("n1"))).isFalse();
    }
}
