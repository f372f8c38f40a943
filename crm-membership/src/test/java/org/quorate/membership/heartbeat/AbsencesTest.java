package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.quorate.membership.NodeName;

class AbsencesTest {

    private static final NodeName PEER = new NodeName("n2");

    @Test
    void aPeerThatBeatsSlowlyIsAbsentOnlyOnce() {
        assertThat(absencesEndedAt(1400, 1410, 2800, 2810, 4200, 5600)).containsExactly(1400L);
    }

    @Test
    void anOutageOfAPeerThatBeatsSlowlyIsNoticed() {
        assertThat(absencesEndedAt(1400, 2800, 9000)).containsExactly(1400L, 9000L);
    }

    @Test
    void eachOutageCountsWhenThePeerWasBackInBetween() {
        assertThat(absencesEndedAt(100, 2100, 2700, 3300, 5300)).containsExactly(2100L, 5300L);
    }

    private static List<Long> absencesEndedAt(long... messagesAtMillis) {
        var absences = new Absences(0);
        return LongStream.of(messagesAtMillis)
                .filter(at -> absences.endedBy(PEER, Duration.ofMillis(300), at * 1_000_000))
                .boxed()
                .toList();
    }
}
