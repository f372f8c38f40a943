package org.quorate.api.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Incarnation;

class LocalViewTest {

    @Test
    void aReturningNodeShowsQuorumOnlyOnceItsStateHasItsJoin() {
        var leased = new LocalView.Quorum(Duration.ofMillis(250), new TreeSet<>());
        var mine = new Incarnation(2);

        assertThat(leased.onceJoined(mine, Incarnation.NONE).isQuorate()).isFalse();
        assertThat(leased.onceJoined(mine, new Incarnation(1)).isQuorate()).isFalse();
        assertThat(leased.onceJoined(mine, mine)).isEqualTo(leased);
    }
}
