package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.FakeControl;
import org.quorate.api.control.DecisionViews;
import org.quorate.api.status.StatusMaking;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;
import org.quorate.status.Assessment;
import org.quorate.status.ClusterStatus;

/** A promotable clone of {@code disk} is deleted while it is promoted on n1. */
class DeletedResourcesTest {

    private final LiveStory live = new LiveStory();

    private void promoted(String... meta) {
        var all = new ArrayList<>(List.of("promotable", "true"));
        all.addAll(List.of(meta));
        live.load(List.of(Story.primitive("fs"), LiveStory.prefers("fs", "n1", 10),
                Story.primitive("disk", "ocf:linbit:drbd", Map.of(), Map.of()),
                Story.clone("disks", "disk", all.toArray(String[]::new))));
        live.finish();
        live.set("n1", "master-disk", "10", Duration.ZERO);
        live.finish();
    }

    /** What then runs on n1, one action at a time. The DC decides after each. */
    private List<String> onFirstNode(ToIntFunction<Run> exits) {
        var done = new ArrayList<String>();
        for (var ready = live.ready(); !ready.isEmpty(); ready = live.ready()) {
            var action = ready.getLast();
            var run = (Run) action.work();
            var result = Story.result(action, 0);
            boolean isHere = run.node().equals(n("n1"));
            live.apply(new Command.ActionResult(action.id(), run.node(), run.incarnation(),
                    Story.record(action.id(), isHere ? exits.applyAsInt(run) : 0), result.at()));
            if (isHere) {
                done.add(run.task().word() + " " + run.resource());
            }
            assertThat(done).hasSizeLessThan(10);
        }
        return done;
    }

    private ClusterStatus status() {
        var state = live.story.state();
        var control = new FakeControl();
        control.change(_ -> state);
        control.decide(DecisionViews.of(state, Scheduler.schedule(state, live.now)));
        return StatusMaking.of(control, live.now);
    }

    private static int asPromoted(Run run) {
        return run.isProbe() ? 8 : 0;
    }

    @ParameterizedTest
    @CsvSource({"promoted-max, 1", "promoted-max, 2", "notify, true"})
    void itIsDemotedOnceBeforeItsStop(String option, String value) {
        promoted(option, value);

        live.story.delete("disks", "disk");

        assertThat(onFirstNode(_ -> 0)).containsExactly("demote disk", "stop disk");
        assertThat(live.story.state().resources()).doesNotContainKey(r("disk"));
    }

    @Test
    void whatIsDeletedWithItStopsBeforeTheDemote() {
        promoted();

        live.story.delete("disks", "disk", "fs", "fs-on-n1");

        assertThat(onFirstNode(_ -> 0)).containsExactly("stop fs", "demote disk", "stop disk");
    }

    @Test
    void aFailedDemoteIsFollowedByTheStop() {
        promoted();

        live.story.delete("disks", "disk");

        assertThat(onFirstNode(run -> run.task() == Task.DEMOTE ? 1 : 0)).containsExactly("demote disk",
                "stop disk");
    }

    @Test
    void aCleanupAfterAFailedStopLooksAgain() {
        promoted();
        live.story.delete("disks", "disk");
        onFirstNode(_ -> 1);

        live.apply(new Command.Forget("clean", Command.What.CLEANUP, List.of(r("disk")), List.of(), NOON));

        assertThat(onFirstNode(DeletedResourcesTest::asPromoted)).containsExactly("monitor disk",
                "demote disk", "stop disk");
        assertThat(live.story.state().resources()).doesNotContainKey(r("disk"));
    }

    @Test
    void itIsShownWhileItsNodeIsLostAndStoppedWhenThatReturns() {
        promoted();
        live.story.delete("fs", "fs-on-n1");
        live.finish();
        live.apply(Story.lost("n1", 1));
        live.story.delete("disks", "disk");
        live.finish();

        var status = status();

        assertThat(status.primitives()).singleElement()
                .satisfies(line -> assertThat(line.troubles().blocked())
                        .singleElement().asString().contains("POSSIBLE_OWNER", "node=n1"));
        assertThat(Assessment.of(status).reasons()).contains("disk is deleted, but may still run");

        live.apply(Story.joined("n1", 2, Story.TRAITS));
        assertThat(onFirstNode(DeletedResourcesTest::asPromoted)).containsExactly("monitor disk",
                "demote disk", "stop disk");
    }

    @Test
    void aLeavingNodeSaysWhatItWaitsFor() {
        promoted();
        live.story.delete("disks", "disk");
        onFirstNode(_ -> 1);

        live.apply(new Command.NodeLeaving(n("n1"), Story.i(1), NOON));

        assertThat(status().remarks().notes()).singleElement().asString()
                .startsWith("n1 is leaving and waits: disk could not be stopped")
                .contains("crm resource refresh disk", "fs still runs");
    }
}
