package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.Operation;
import org.quorate.model.Role;
import org.quorate.rules.DefaultMonitors;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.apply.MonitorFailure;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;

/** A resource for which no monitor is configured gets one. */
class DefaultMonitorsTest {

    private static final int MOST_TRANSITIONS = 5;

    private final Story story = Story.ofMembers(1);

    /** Carries out what the scheduler wants, and returns the operations. */
    private List<String> settle() {
        var done = new ArrayList<String>();
        for (int round = 0; round < MOST_TRANSITIONS; round++) {
            var transition = Scheduler.schedule(story.state(), Story.NOON).transition();
            story.apply(new Command.AdoptTransition(transition, Story.NOON));
            for (var action : transition.actions()) {
                if (action.work() instanceof Work.Run run) {
                    story.apply(Story.result(action, run.isProbe() ? 7 : 0));
                    if (run.resource().equals(Story.r("app"))) {
                        done.add(run.key());
                    }
                }
            }
        }
        return done;
    }

    @Test
    void itsFailureIsCountedAndRecovered() {
        story.crm("primitive app ocf:quorate:Dummy");
        assertThat(settle()).containsExactly("monitor_0", "start_0", "monitor_10000");

        story.apply(MonitorFailure.of(story.state(), Story.r("app"), Story.n("n1"), "dead", Story.NOON)
                .orElseThrow());

        assertThat(settle()).containsExactly("stop_0", "start_0", "monitor_10000");
        assertThat(story.state().resource(Story.r("app")).on(Story.n("n1")).failures()).hasSize(1);
    }

    @Test
    void aConfiguredMonitorReplacesIt() {
        story.crm("primitive app ocf:quorate:Dummy");
        settle();
        story.crm("primitive app ocf:quorate:Dummy op monitor interval=30s");

        assertThat(settle()).containsExactly("monitor_30000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            op start timeout=5s                            | monitor_10000 monitor_11000 | false
            op monitor interval=10s                        | monitor_11000               | false
            op monitor interval=10s role=Promoted          | monitor_11000               | false
            op monitor interval=5s role=Master enabled=false | monitor_10000             | true
            """)
    void eachRoleIsWatchedUnlessThatIsTurnedOff(String operation, String added, boolean isPrimaryUnwatched) {
        story.crm("primitive app ocf:quorate:Stateful " + operation, "clone apps app meta promotable=true");
        var configuration = story.state().configuration();
        var app = configuration.primitive(Story.r("app")).orElseThrow();

        assertThat(DefaultMonitors.of(configuration, app)).extracting(Operation::key)
                .containsExactly(added.split(" ", -1));
        assertThat(DefaultMonitors.areTurnedOff(configuration, app, Role.PROMOTED,
                new EffectiveAttributes(configuration, Story.NOON))).isEqualTo(isPrimaryUnwatched);
    }

    @Test
    void aResourceThatAProbeFindsRunningAfterAFailedStopIsMonitoredAgain() {
        var failed = Story.ofMembers(1).crm("primitive db ocf:heartbeat:Dummy op monitor interval=10s")
                .started("n1", 1, "db");
        var monitor = Story.monitor("n1", 1, "db");
        failed.ran(monitor, 0).ran(Story.stop("n1", 1, "db"), 1).ran(Story.probe("n1", 1, "db"), 0);
        failed.apply(new Command.Forget("cleanup", Command.What.CLEANUP, List.of(Story.r("db")), List.of(),
                Story.NOON));

        assertThat(Scheduler.schedule(failed.state(), Story.NOON).transition().actions()).map(Action::work)
                .anyMatch(work -> work instanceof Work.Run run && run.key().equals(monitor.key())
                        && run.resource().equals(monitor.resource()));
    }
}
