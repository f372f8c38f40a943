package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.n;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.history.ActionWords;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.transition.Readiness;

/** Stories in which the DC decides while earlier work is still running, was dropped or has failed. */
class UnfinishedWorkPlanTest {

    private final Story story = Story.ofMembers(3);

    @BeforeEach
    void dbRunsOnTheFirstNode() {
        Settling.settle(story, run -> run.isProbe() ? 7 : 0);
        assertThat(story.owners("db")).isEqualTo("n1#1");
    }

    private static List<String> lines(List<Action> actions) {
        return actions.stream().map(action -> ActionWords.line(action.work())).toList();
    }

    private List<String> decide() {
        var transition = Scheduler.schedule(story.state(), NOON).transition();
        assertThat(story.apply(new Command.AdoptTransition(transition, NOON)))
                .isInstanceOf(Outcome.Accepted.class);
        return lines(transition.actions());
    }

    private List<String> readyOn(String node) {
        return lines(Readiness.ready(story.state(), n(node), story.node(node).incarnation(), Set.of(),
                Set.of()));
    }

    @Test
    void theTargetOfADroppedMigrationIsStoppedAlthoughTheServiceStartsNowhere() {
        story.migrate("n1", "n2");
        story.adopt(Story.carried(story.action(1)));
        story.ended(1, 0);
        story.configure(Story.primitive("db", "target-role", "Stopped"));

        assertThat(decide()).contains("stop db on n2");
    }

    /** migrate_from waits for that probe, which clears the source's old incarnation. */
    @Test
    void aSourceWhoseDaemonHasRestartedIsProbedWhileTheTargetReceives() {
        story.migrate("n1", "n2");
        story.ended(1, 0);
        story.apply(Story.joined("n1", 2, Story.TRAITS));

        decide();

        assertThat(readyOn("n1")).contains("probe db on n1");
    }

    @Test
    void aPossibleOwnerThatIsBeingStoppedGetsNoSecondStop() {
        story.apply(story.edit(new ConfigurationEdit.PutConstraint(LiveStory.prefers("db", "n1", 1000))));
        story.adopt(fresh(Story.stop("n1", 1, "db")), fresh(Story.start("n3", 1, "db"), 1));
        story.adopt(Story.carried(story.action(1)));
        story.ended(1, 0);
        assertThat(decide()).containsOnlyOnce("stop db on n3", "start db on n1");

        assertThat(decide()).containsOnlyOnce("stop db on n3");
    }

    /** The takeover does not begin while that node has the resource, so neither would ever run. */
    @Test
    void theStopsOfALostNodeThatIsBackDoNotWaitForItsTakeover() {
        story.configure(Story.primitive("web"), Story.group("both", "db", "web"));
        Settling.settle(story, run -> run.isProbe() ? 7 : 0);
        story.apply(Story.lost("n1", 1));
        assertThat(decide()).contains("start db on n2");
        story.apply(Story.joined("n1", 2, Story.TRAITS));
        decide();
        story.state().progress().transition().on(n("n1"))
                .forEach(probe -> story.apply(Story.result(probe, 0)));

        decide();

        assertThat(readyOn("n1")).contains("stop web on n1");
    }

    @Test
    void noOtherInstanceOfACloneStartsWhereAStopHasFailed() {
        story.configure(Story.primitive("ip"), Story.clone("ips", "ip"));
        Settling.settle(story, run -> run.isProbe() ? 7 : 0);
        story.adopt(fresh(Story.stop("n1", 1, "ip")), fresh(Story.stop("n2", 1, "ip")));
        story.ended(1, 1);
        story.ended(2, 0);
        story.adopt(fresh(Story.stop("n1", 1, "ip")));
        story.ended(1, 0);

        assertThat(decide()).contains("start ip on n2").doesNotContain("start ip on n1");
    }
}
