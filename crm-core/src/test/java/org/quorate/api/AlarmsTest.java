package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.api.control.DecisionViews;
import org.quorate.api.status.StatusMaking;
import org.quorate.decision.Scheduler;
import org.quorate.decision.Settling;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Story;
import org.quorate.state.work.Work;
import org.quorate.status.Alarms;

class AlarmsTest {

    private final FakeControl control = new FakeControl();
    private Alarms alarms = Alarms.NONE;

    private List<String> at(int second) {
        // The wall clock runs backwards, and must not matter.
        var step = alarms.step(StatusMaking.of(control, Instant.EPOCH.minusSeconds(3600L * second)),
                Instant.EPOCH.plusSeconds(second));
        alarms = step.alarms();
        return step.events().stream().map(event -> event.get("kind") + " " + event.get("rc")).toList();
    }

    @Test
    void aLossOfQuorumIsToldOnceAndSoIsItsEnd() {
        assertThat(at(0)).isEmpty();
        control.loseQuorum();
        assertThat(at(1)).isEmpty();
        assertThat(at(3)).containsExactly("quorum 1");
        assertThat(at(9)).isEmpty();
        control.regainQuorum();
        assertThat(at(10)).containsExactly("quorum 0");
        assertThat(at(11)).isEmpty();
    }

    /** Lets the DC decide at that second, and looks at the status before and after the plan is adopted. */
    private List<String> decide(Story story, int second) {
        var now = Story.NOON.plusSeconds(second);
        var decision = Scheduler.schedule(story.state(), now);
        control.change(_ -> story.state());
        control.decide(DecisionViews.of(story.state(), decision));
        var events = new ArrayList<>(at(second));
        story.apply(new Command.AdoptTransition(decision.transition(), now));
        control.change(_ -> story.state());
        control.decide(DecisionViews.of(story.state(), Scheduler.schedule(story.state(), now)));
        events.addAll(at(second));
        return events;
    }

    private List<String> endFencing(Story story, int second, int exit) {
        var fence = story.state().progress().transition().actions().getFirst();
        assertThat(fence.work()).isInstanceOf(Work.Fence.class);
        var now = Story.NOON.plusSeconds(second);
        var result = Story.result(fence, exit);
        story.apply(new Command.ActionResult(fence.id(), result.node(), result.incarnation(),
                new OpRecord(fence.id(), exit, OpRecord.Status.DONE, now, Duration.ZERO, "", ""), now));
        control.change(_ -> story.state());
        var events = new ArrayList<>(at(second));
        events.addAll(decide(story, second));
        return events;
    }

    @Test
    void aResourceStaysBlockedWhileItsNodesFencingIsTriedAgainAndAgain() {
        var story = Story.ofMembers(3).crm("property fencing-max-attempts=1",
                "primitive power stonith:fence_lab params pcmk_host_list=n3",
                "primitive db ocf:quorate:Dummy meta isolation=fence", "location there db 9: n3");
        Settling.settle(story, run -> run.expected().number());
        story.loseForGood("n3");
        var events = new ArrayList<String>();

        for (int second = 0; second < 40; second += 2) {
            events.addAll(decide(story, second));
            events.addAll(endFencing(story, second, 1));
        }

        assertThat(events).containsExactly("blocked 1");
        assertThat(decide(story, 40)).isEmpty();
        assertThat(endFencing(story, 40, 0)).containsExactly("blocked 0");
    }

    @Test
    void aHiccupIsNotTold() {
        at(0);
        control.loseQuorum();
        at(1);
        control.regainQuorum();

        assertThat(at(5)).isEmpty();
    }

    @Test
    void aBootingNodeWaitsAMinuteForItsQuorum() {
        control.loseQuorum();

        assertThat(Stream.of(0, 59, 60).map(this::at)).containsExactly(List.of(), List.of(),
                List.of("quorum 1"));
    }
}
