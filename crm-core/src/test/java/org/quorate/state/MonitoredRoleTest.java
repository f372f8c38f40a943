package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.ExitCode;
import org.quorate.model.Role;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;

/** Which role a recurring monitor is held to when the log's own knowledge is missing or wrong. */
class MonitoredRoleTest {

    private Story story = Story.ofMembers(2);

    private void monitorSays(ActionId monitor, int sequence, ExitCode code) {
        story.apply(new Command.MonitorChanged(n("n1"), i(1), r("db"), "monitor_10000", sequence,
                Story.record(monitor, code.number()), NOON));
    }

    private ActionId monitored(Role role, ExitCode first) {
        story.adopt(fresh(new Work.Run(n("n1"), i(1), r("db"), Work.Task.MONITOR, Duration.ofSeconds(10),
                role, Story.TIMEOUT)));
        story.ended(1, first.number());
        return story.action(1).id();
    }

    private ActionId promotedAndRefreshed() {
        story.configure(Story.clone("dbs", "db", "promotable", "true")).started("n1", 1, "db")
                .adopt(fresh(Story.promote("n1", 1, "db")));
        story.ended(1, 0);
        story.refresh("db");
        return monitored(Role.PROMOTED, ExitCode.PROMOTED);
    }

    @Test
    void aPromotedInstanceThatFailsBetweenARefreshAndItsProbeMayStillBePromoted() {
        var monitor = promotedAndRefreshed();

        monitorSays(monitor, 1, ExitCode.ERROR);

        assertThat(story.activity("db", "n1"))
                .isEqualTo(new Activity.Failing(Role.PROMOTED, "monitor_10000"));
    }

    /** Version 0.1 counts the recovery, and its entries keep their meaning. */
    @ParameterizedTest
    @CsvSource({"true, 1", "false, 2"})
    void aRecoveryBetweenARefreshAndItsProbeIsNoFailureOnceGracesAreOn(boolean hasGraces, int counted) {
        story = hasGraces ? Story.ofMembers(2) : Story.ofEarlier(RuleChange.LAYOUTS.level(), 2);
        var monitor = promotedAndRefreshed();

        monitorSays(monitor, 1, ExitCode.ERROR);
        monitorSays(monitor, 2, ExitCode.PROMOTED);

        assertThat(story.resource("db").on(n("n1")).failures()).extractingByKey("monitor_10000")
                .returns(counted, Failures::count);
    }

    @Test
    void aPrimitiveThatToldItsProbeThatItIsPromotedIsHealthyWhenItRuns() {
        story.started("n1", 1, "db");
        var monitor = monitored(Role.STARTED, ExitCode.DEGRADED);
        story.adopt(fresh(Story.probe("n1", 1, "db")));
        story.ended(1, ExitCode.PROMOTED.number());

        monitorSays(monitor, 1, ExitCode.OK);

        assertThat(story.resource("db").on(n("n1")).failures()).doesNotContainKey("monitor_10000");
    }

    @Test
    void anInstanceThatWronglySaidThatItIsPromotedDoesNotFailAgainByRunningUnpromoted() {
        story.configure(Story.clone("dbs", "db", "promotable", "true")).started("n1", 1, "db");
        var monitor = monitored(Role.UNPROMOTED, ExitCode.OK);
        monitorSays(monitor, 1, ExitCode.PROMOTED);
        var failures = story.resource("db").on(n("n1")).failures();

        monitorSays(monitor, 2, ExitCode.OK);

        assertThat(story.resource("db").on(n("n1")).failures()).isNotEmpty().isEqualTo(failures);
    }
}
