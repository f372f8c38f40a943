package org.quorate.pair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.decision.fencing.CalledOn;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.Warrant;
import org.quorate.witness.WitnessFixture;

/** n1 went on alone, and has rebooted. It hears nobody, and its data folder may be an old copy. */
class LoneStartTest extends PairFixture {

    @BeforeEach
    void rebootAlone() {
        WitnessFixture.withWitness(story).delete("witness");
        CalledOn.everyMember(story);
        story.apply(new Command.WentAlone(N1, Warrant.FENCED, "power", 1, story.state().voters().version(),
                Story.PAIR, Story.NOON));
        replicas = Set.of(N1);
        hasJoined = false;
        heard = Optional.of(Duration.ofHours(1));
    }

    private boolean waits() {
        return LoneStart.of(inputs(), N1, Story.NOON).isPresent();
    }

    @Test
    void itWaitsAndAsksItsDeviceLessAndLessOften() {
        long questions = Stream.generate(() -> lookAfter(LOOK)).limit(6000).flatMap(List::stream)
                .peek(effect -> assertThat(effect).isNotEqualTo(new PairEffect.Vouch()))
                .filter(PairEffect.AskPower.class::isInstance).count();

        assertThat(questions).isBetween(10L, 20L);
        assertThat(waits()).isTrue();
        assertThat(state.waiting()).contains("old copy", "n2 is switched off", "crm cluster force-quorum");
    }

    @Test
    void aPeerThatIsOffEndsTheWait() {
        lookAfter(LOOK);

        assertThat(step(new PairEvent.FoundOff(now))).contains(new PairEffect.Vouch());
    }

    @Test
    void theOperatorEndsTheWaitUnlessThePeerIsHeard() {
        assertThat(step(new PairEvent.ForceAsked("root"))).contains(new PairEffect.Vouch())
                .doesNotContain(new PairEffect.Close());

        heard = Optional.of(Duration.ZERO);
        assertThat(step(new PairEvent.ForceAsked("root"))).doesNotContain(new PairEffect.Vouch());
    }

    @Test
    void aNodeThatHasBeenAMemberSinceItsBootDoesNotWait() {
        hasJoined = true;

        assertThat(waits()).isFalse();
    }

    @Test
    void nothingWaitsThatMayRunTwice() {
        story.crm("primitive db ocf:heartbeat:Filesystem meta exclusivity=at-least-one",
                "primitive web ocf:quorate:Dummy meta exclusivity=at-least-one",
                "primitive vip ocf:quorate:Dummy meta exclusivity=at-least-one");

        assertThat(waits()).isFalse();
    }

    @Test
    void withoutADeviceThatCanAnswerOnlyAWitnessIsWaitedFor() {
        story.crm("primitive power stonith:fence_lab params pcmk_host_list=n1");
        assertThat(waits()).isFalse();

        story.crm("primitive witness stonith:witness params devices=/dev/a");
        assertThat(waits()).isTrue();
    }
}
