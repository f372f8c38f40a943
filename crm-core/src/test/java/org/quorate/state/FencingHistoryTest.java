package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.n;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.state.Progress.Ending;
import org.quorate.state.ownership.Presences;

class FencingHistoryTest {

    private static final Fencing LAST = new Fencing(n("n1"), "scsi", Ending.SUCCEEDED, NOON.plusSeconds(1));

    private static List<Fencing> afterManyAttemptsOnAnotherNode(Story story) {
        var state = Presences.noted(story.state(), new Fencing(n("n1"), "scsi", Ending.SUCCEEDED, NOON));
        state = Presences.noted(state, LAST);
        for (int attempt = 0; attempt < 2 * Fencing.HISTORY; attempt++) {
            state = Presences.noted(state, new Fencing(n("n2"), "scsi", Ending.FAILED, NOON.plusSeconds(2)));
        }
        return state.fencings();
    }

    @Test
    void keepsTheLastSuccessOfEachNode() {
        assertThat(afterManyAttemptsOnAnotherNode(Story.ofMembers(3))).hasSize(Fencing.HISTORY + 1)
                .startsWith(LAST);
    }

    @Test
    void isThatOfTheReleasesInAClusterWithoutGraces() {
        assertThat(afterManyAttemptsOnAnotherNode(Story.ofEarlier(1, 3))).hasSize(Fencing.HISTORY)
                .doesNotContain(LAST);
    }
}
