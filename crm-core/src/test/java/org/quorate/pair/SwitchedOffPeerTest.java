package org.quorate.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.decision.fencing.CalledOn;
import org.quorate.state.Command;

/** The second node of a pair, whose hypervisor can tell whether the serving peer is off. */
class SwitchedOffPeerTest extends PairFixture {

    @BeforeEach
    void serveOnThePeer() {
        story.crm("primitive power stonith:fence_xenapi").started("n2", 1, "db");
        CalledOn.everyMember(story);
    }

    private List<PairEffect.AskPower> questionsWithin(Duration time) {
        var effects = new ArrayList<PairEffect>();
        for (long look = time.dividedBy(LOOK); look > 0; look--) {
            silence = silence.plus(LOOK);
            effects.addAll(lookAfter(LOOK));
        }
        return effects.stream().filter(PairEffect.AskPower.class::isInstance)
                .map(PairEffect.AskPower.class::cast).toList();
    }

    @Test
    void itIsShotAtOnceAndOnlyTheShotLetsTheNodeGoOn() {
        assertThat(questionsWithin(Duration.ofMillis(400))).isEmpty();
        var asked = questionsWithin(LOOK).getFirst();

        assertThat(step(new PairEvent.FoundOff(asked.askedAt()))).contains(new PairEffect.Close());
        assertThat(step(closed())).anyMatch(PairEffect.Shoot.class::isInstance)
                .noneMatch(PairEffect.GoAlone.class::isInstance);
    }

    @Test
    void withoutThatAnswerItKeepsItsGraceAndItsLead() {
        assertThat(questionsWithin(Duration.ofSeconds(10))).hasSize(1);
        assertThat(silenceUntilItCloses()).hasValue(Duration.ofMillis(20_500));
    }

    @Test
    void anAnswerFromAnEarlierSilenceDoesNotCount() {
        var earlier = questionsWithin(Duration.ofSeconds(1)).getFirst();
        silence = Duration.ZERO;
        lookAfter(LOOK);
        assertThat(questionsWithin(Duration.ofSeconds(1))).hasSize(1);

        assertThat(step(new PairEvent.FoundOff(earlier.askedAt()))).doesNotContain(new PairEffect.Close());
    }

    @Test
    void theWindowOfARestartStays() {
        story.apply(new Command.NodeRestarting(N2, i(1), Command.NodeRestarting.WINDOW, NOON));

        assertThat(questionsWithin(Command.NodeRestarting.WINDOW)).isEmpty();
        assertThat(questionsWithin(Duration.ofSeconds(1))).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"property maintenance-mode=true", "primitive power stonith:fence_vmware_rest",
            "primitive power stonith:fence_xenapi params missing_as_off=1",
            "fencing_topology n2: power,other"})
    void nothingIsAskedWith(String statement) {
        story.crm("primitive other stonith:fence_lab", statement);
        CalledOn.everyMember(story);

        assertThat(questionsWithin(Duration.ofSeconds(5))).isEmpty();
    }
}
