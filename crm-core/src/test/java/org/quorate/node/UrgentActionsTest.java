package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.agent.Urgency;
import org.quorate.model.Resource;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Transition;

/** The node hands urgent actions to its executor first, and background probes a few at a time. */
class UrgentActionsTest {

    private static final int PROBES = 100;
    private static final int AT_ONCE = ActionStarter.MOST_BEGUN / 4;

    private final OneNode node = OneNode.member();

    /** All probes are in the background, except the last. */
    private void adoptProbes() {
        node.story.configure(IntStream.range(0, PROBES).mapToObj(number -> Story.primitive("r" + number))
                .toArray(Resource[]::new));
        var plain = node.story.next(IntStream.range(0, PROBES)
                .mapToObj(number -> Story.fresh(Story.probe("n1", 1, "r" + number)))
                .toArray(Story.Draft[]::new)).transition();
        var actions = plain.actions().stream().map(action -> action
                .with(action.id().number() == PROBES ? Urgency.RECOVERY : Urgency.BACKGROUND)).toList();
        node.story.apply(new Command.AdoptTransition(
                new Transition(plain.id(), plain.basedOn(), plain.computedAt(), actions), Story.NOON));
        node.observeState();
    }

    @Test
    void theUrgentProbeBeginsFirst() {
        adoptProbes();

        var first = node.all(NodeEffect.RunAction.class).getFirst().call();

        assertThat(first.resource()).isEqualTo("r" + (PROBES - 1));
        assertThat(first.urgency()).isEqualTo(Urgency.RECOVERY);
    }

    @Test
    void anotherBackgroundProbeBeginsWhenOneEnds() {
        adoptProbes();
        int begun = 0;
        for (int step = 0; step <= PROBES / ActionStarter.MOST_PER_STEP; step++) {
            begun += node.all(NodeEffect.RunAction.class).size();
            node.pass(WakeUps.BETWEEN_STEPS);
        }
        assertThat(begun).isEqualTo(AT_ONCE);

        node.ended(1, ExitCode.NOT_RUNNING);

        assertThat(node.begun()).isEqualTo("monitor r" + (AT_ONCE - 1));
    }
}
