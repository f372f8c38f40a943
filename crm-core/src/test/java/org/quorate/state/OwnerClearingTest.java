package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import org.junit.jupiter.api.Test;

/** Tests which possible owners a successful start or stop removes. */
class OwnerClearingTest {

    private static final Activity INACTIVE = new Activity.Inactive();

    private final Story story = Story.ofMembers(3);

    @Test
    void aStopDoesNotEndAGrantThatCameLater() {
        story.started("n1", 1, "db");
        story.adopt(fresh(stop("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));

        story.ended(1, 0);

        assertThat(story.activity("db", "n1")).isEqualTo(INACTIVE);
        assertThat(story.owners("db")).isEqualTo("n1#1");
    }

    @Test
    void aStopDoesNotEndAGrantWhoseStartMayStillRun() {
        story.adopt(fresh(start("n1", 1, "db")));
        story.adopt(carried(story.action(1)), fresh(stop("n1", 1, "db")));

        story.ended(2, 0);

        assertThat(story.owners("db")).isEqualTo("n1#1");
    }

    @Test
    void aSuccessfulStartClearsTheLostOwners() {
        story.started("n1", 1, "db");
        story.apply(lost("n1", 1));
        story.adopt(fresh(start("n2", 1, "db")));

        story.ended(1, 0);

        assertThat(story.owners("db")).isEqualTo("n2#1");
    }

    @Test
    void aStartDoesNotClearAnOwnerLostLater() {
        story.started("n1", 1, "db");
        story.adopt(fresh(stop("n1", 1, "db")), fresh(start("n2", 1, "db"), 1));
        story.apply(lost("n1", 1));

        story.ended(2, 0);

        assertThat(story.owners("db")).isEqualTo("n1#1(lost) n2#1");
    }

    @Test
    void aCarriedStartClearsOwnersLostBeforeItsAdoption() {
        story.started("n1", 1, "db");
        story.apply(lost("n1", 1));
        story.adopt(fresh(start("n2", 1, "db")));
        story.adopt(carried(story.action(1)), fresh(probe("n3", 1, "db")));
        story.adopt(carried(story.action(1)), carried(story.action(2)));

        story.ended(1, 0);

        assertThat(story.owners("db")).isEqualTo("n2#1");
    }

    /**
     * The node may have begun the start before that loss, so its takeover question did not cover the owner.
     */
    @Test
    void aCarriedStartKeepsOwnersLostAfterItsAdoption() {
        story.started("n1", 1, "db");
        story.adopt(fresh(stop("n1", 1, "db")), fresh(start("n2", 1, "db"), 1));
        story.apply(lost("n1", 1));
        story.adopt(carried(story.action(2)));

        story.ended(1, 0);

        assertThat(story.owners("db")).isEqualTo("n1#1(lost) n2#1");
    }
}
