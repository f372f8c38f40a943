package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.ownership.Graces;

/** How n1 times the grace of n2, which was lost with {@code db}. */
class GraceTimersTest {

    private static final Duration PERIOD = Duration.ofMillis(100);

    private final OneNode node = OneNode.member();

    @BeforeEach
    void loseTheOwner() {
        node.story.started("n2", 1, "db").apply(lost("n2", 1));
        node.observeState();
    }

    private void isReportedAfter(Duration time) {
        assertThat(node.live(time.minus(PERIOD))).noneMatch(Command.SilenceNoted.class::isInstance);
        assertThat(node.live(PERIOD)).anyMatch(Command.SilenceNoted.class::isInstance);
    }

    @Test
    void otherEntriesDoNotRestartIt() {
        node.live(Duration.ofSeconds(2));

        node.story.set("n3", "rack", "a");

        assertThat(node.observeState())
                .contains(new NodeEffect.WakeAt(node.now + Duration.ofSeconds(3).toNanos()));
        isReportedAfter(Duration.ofSeconds(3));
    }

    @Test
    void aSecondLossRestartsIt() {
        node.live(Duration.ofSeconds(2));

        node.story.apply(Story.joined("n2", 2, Story.TRAITS));
        node.story.apply(lost("n2", 2));
        node.observeState();

        isReportedAfter(Graces.DEFAULT);
    }

    @Test
    void aRenewalDoesNotHideTheGapBeforeIt() {
        node.now += Duration.ofMinutes(1).toNanos();

        node.renew();

        isReportedAfter(Graces.DEFAULT.minus(OneNode.LEASE));
    }

    @Test
    void itStandsStillFromTheEndOfTheIncarnation() {
        node.tell(new NodeEvent.DeclaredLost(i(1)));
        node.now += Duration.ofSeconds(2).toNanos();

        node.rejoin();

        isReportedAfter(Graces.DEFAULT);
    }

    @Test
    void aReportThatWentWithTheIncarnationIsMadeAgain() {
        isReportedAfter(Graces.DEFAULT);
        node.tell(new NodeEvent.DeclaredLost(i(1)));

        node.pass(Duration.ofSeconds(1));
        node.story.apply(node.commands().getLast());
        node.observeState();
        node.renew();

        assertThat(node.commands()).anyMatch(Command.SilenceNoted.class::isInstance);
    }
}
