package org.quorate.node.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.state.Guard;
import org.quorate.state.Story;

/** What the log says of {@code db}, which n1 has held over into its second incarnation. */
class HoldOutcomeTest {

    private static final HoldTerms TERMS = new HoldTerms(Guard.PAUSE, Hold.Holding.START, Hold.Offsets.NONE);
    private static final Hold PAUSED = new Hold(TERMS, Hold.Stage.PAUSED, new Hold.Holder.Reported(0));
    private static final Hold RELEASED = new Hold(TERMS, Hold.Stage.RELEASED, new Hold.Holder.HeldOver(0));

    private final Story story = Story.ofMembers(3).started("n1", 1, "db");

    @BeforeEach
    void rejoin() {
        story.apply(Story.joined("n1", 2, Story.TRAITS));
    }

    private HeldResources held() {
        return new HeldResources(story.state(), n("n1"), i(2), Set.of());
    }

    @Test
    void aReleasedHoldStaysUntilItsProbeOrItsDeletion() {
        assertThat(HoldOutcome.of(held(), r("db"), RELEASED)).isEqualTo(HoldOutcome.UNDECIDED);
        assertThat(HoldOutcome.of(held(), r("deleted"), RELEASED)).isEqualTo(HoldOutcome.ENDED);

        story.ran(probe("n1", 2, "db"), 7);

        assertThat(HoldOutcome.of(held(), r("db"), RELEASED)).isEqualTo(HoldOutcome.ENDED);
    }

    @Test
    void aPausedResourceThatCountsAsFailedIsNeverResumed() {
        story.ran(probe("n1", 2, "db"), 1);
        assertThat(HoldOutcome.of(held(), r("db"), PAUSED)).isEqualTo(HoldOutcome.UNDECIDED);
        assertThat(HoldOutcome.givenAway(held(), r("db"), PAUSED)).hasValue(HoldMachine.Event.GIVEN_AWAY);

        story.ran(stop("n1", 2, "db"), 1);

        assertThat(HoldOutcome.of(held(), r("db"), PAUSED)).isEqualTo(HoldOutcome.UNDECIDED);
    }

    @Test
    void aPausedResourceThatHasStoppedIsNotResumedByItsNextStart() {
        story.ran(stop("n1", 2, "db"), 0).adopt(fresh(start("n1", 2, "db")));

        assertThat(HoldOutcome.of(held(), r("db"), PAUSED)).isEqualTo(HoldOutcome.ENDED);
    }

    @Test
    void aPausedResourceWaitsForAStopThatNothingHoldsUp() {
        story.ran(probe("n1", 2, "db"), 0).adopt(fresh(stop("n1", 2, "db")), fresh(start("n2", 1, "db"), 1));

        assertThat(HoldOutcome.givenAway(held(), r("db"), PAUSED)).isEmpty();
    }

    @Test
    void whatAnotherNodeHasClaimedIsGivenAwayAlsoInMaintenance() {
        var running = Hold.leftOver(TERMS, 0);
        story.adopt(fresh(start("n2", 1, "db")));
        assertThat(HoldOutcome.givenAway(held(), r("db"), running)).hasValue(HoldMachine.Event.GIVEN_AWAY);

        story.crm("property maintenance-mode=true");

        assertThat(HoldOutcome.givenAway(held(), r("db"), running))
                .hasValue(HoldMachine.Event.GIVEN_AWAY_IN_MAINTENANCE);
    }
}
