package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.agent.Urgency;
import org.quorate.decision.ordering.Portion;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work.Run;

/** A start or recovery waits only for what it depends on, however much else was committed. */
class LargeCommitsTest {

    private static final int MANY = 700;

    private final LiveStory live = new LiveStory();

    /** Their probes do not fit into one transition. */
    private static List<Object> many(String targetRole) {
        return new ArrayList<>(IntStream.range(0, MANY)
                .mapToObj(number -> Story.primitive("r" + number, "target-role", targetRole)).toList());
    }

    private List<Action> readyOf(String resource) {
        return live.ready().stream()
                .filter(action -> action.work() instanceof Run run && run.resource().equals(r(resource)))
                .toList();
    }

    @Test
    void aServiceStartsBeforeAnyProbeOfTheStoppedResourcesLoadedWithIt() {
        var objects = many("Stopped");
        objects.add(Story.primitive("web"));
        live.load(objects);

        var probes = readyOf("web");
        probes.forEach(live::end);

        assertThat(probes).extracting(Action::urgency).containsOnly(Urgency.USUAL).hasSize(3);
        assertThat(readyOf("web")).singleElement().matches(action -> ((Run) action.work()).isStart());
        assertThat(readyOf("r0")).extracting(Action::urgency).containsOnly(Urgency.BACKGROUND);
    }

    @Test
    void backgroundProbesAreAdoptedInPortionsWithoutWaitingForTheTransitionsEnd() {
        live.load(many("Stopped"));

        var first = live.ready();
        first.stream().skip(1).forEach(live::end);

        assertThat(first).hasSize(3 * Portion.MOST_BACKGROUND);
        assertThat(Scheduler.schedule(live.story.state(), live.now).transition().actions())
                .hasSize(3 * (MANY - Portion.MOST_BACKGROUND) + 1);
    }

    @Test
    void decidesAgainSoonWhileActionsAreLeftOut() {
        live.load(many("Stopped"));

        assertThat(live.decide().nextLook()).isBefore(live.now.plusSeconds(10));
    }

    @Test
    void anAdoptedProbeBecomesUrgentWhenAStartNeedsIt() {
        live.load(List.of(Story.primitive("web", "target-role", "Stopped")));
        live.decide();

        live.load(List.of(new ConfigurationEdit.SetMeta(r("web"), "target-role", "Started")));

        assertThat(readyOf("web")).extracting(Action::urgency).containsOnly(Urgency.USUAL).hasSize(3);
    }

    @Test
    void aRecoveryComesBeforeAllOtherActions() {
        live.load(List.of(Story.primitive("web")));
        live.finish();
        live.load(many("Started"));
        live.decide();

        live.apply(new Command.NodeLost(n("n1"), Story.i(1), "silent", live.now));

        assertThat(live.ready().stream().filter(action -> action.urgency() == Urgency.RECOVERY))
                .singleElement().matches(action -> action.work() instanceof Run run && run.isStart()
                        && run.resource().equals(r("web")));
    }
}
