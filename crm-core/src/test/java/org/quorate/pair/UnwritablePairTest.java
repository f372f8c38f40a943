package org.quorate.pair;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.Voter;

/** n2 is silent from the start, and the disk of n1 fills up. */
class UnwritablePairTest {

    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final List<Voter> VOTERS = Stream.of(N1, N2)
            .map(name -> new Voter(name, NodeStatus.Kind.NODE, 1, name + ":1", List.of(name + ":2")))
            .toList();
    private static final PairEvent CLOSED = new PairEvent.Closed(new TreeMap<>(), Set.of(N1, N2), 1);

    private final Story story = Story.withGraces(2);
    private PairState state = PairState.initial(N1, 0);
    private Duration silence = Duration.ZERO;
    private Optional<String> logFault = Optional.empty();

    @BeforeEach
    void formAPairWithADevice() {
        story.apply(new Command.FormPair(VOTERS, Story.NOON));
        story.configure(
                Story.primitive("power", "stonith:fence_lab", Map.of("pcmk_host_list", "n1,n2"), Map.of()));
    }

    @Test
    void aNodeShootsOnlyOnceItsLogCanBeWritten() {
        logFault = Optional.of("full");
        assertThat(closesWithinAMinute()).isFalse();

        logFault = Optional.empty();

        assertThat(closesWithinAMinute()).isTrue();
        assertThat(step(CLOSED)).anyMatch(PairEffect.Shoot.class::isInstance);
    }

    @Test
    void aFullDiskThatShowsWhenTheReplicaClosesCallsTheShotOff() {
        assertThat(closesWithinAMinute()).isTrue();

        logFault = Optional.of("full");

        assertThat(step(CLOSED)).contains(new PairEffect.Reopen())
                .noneMatch(PairEffect.Shoot.class::isInstance);
    }

    @Test
    void theQuorumCannotBeForced() {
        logFault = Optional.of("full");
        closesWithinAMinute();
        step(new PairEvent.ForceAsked("root"));

        assertThat(step(CLOSED)).noneMatch(PairEffect.GoAlone.class::isInstance);
        assertThat(step(new PairEvent.Opened())).filteredOn(PairEffect.Answer.class::isInstance)
                .singleElement().asString().contains("cannot be written");
    }

    private boolean closesWithinAMinute() {
        return Stream.generate(() -> step(new PairEvent.Looked())).limit(600)
                .anyMatch(effects -> effects.contains(new PairEffect.Close()));
    }

    /** Each step takes 100 ms. */
    private List<PairEffect> step(PairEvent event) {
        silence = silence.plusMillis(100);
        var view = new MembershipView(new TreeMap<>(Map.of(N2, silence)), new TreeMap<>(), silence, true);
        var sight = new Sight(story.state(), VOTERS, view.withLogFault(logFault), false,
                new Leadership.Follows(N2, 1), Set.of(N1, N2), new TreeMap<>(), true);
        var step = PairController.step(state, event, sight, Story.NOON, silence.toNanos());
        state = step.state();
        return step.effects();
    }
}
