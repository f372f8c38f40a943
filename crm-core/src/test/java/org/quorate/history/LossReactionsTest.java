package org.quorate.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LossReactionsTest {

    private final LossReactions reactions = new LossReactions();

    private void loseAndStartAfter(int millis) {
        reactions.take(HistoryEvent.of(1, Instant.EPOCH, HistoryEvent.Kind.NODE_LOST, "lost"));
        startAt(millis);
    }

    private void startAt(int millis) {
        reactions.take(HistoryEvent.of(2, Instant.ofEpochMilli(millis + 2000L), HistoryEvent.Kind.RESULT, "")
                .with(HistoryEvent.Fact.TOOK, "2s"));
    }

    @Test
    void theUsualReactionIsTheMedianOfTheLastThree() {
        IntStream.of(200, 190, 30, 90, 20).forEach(this::loseAndStartAfter);

        assertThat(reactions.usual()).contains(Duration.ofMillis(30));
    }

    @Test
    void aGraceAWrongClockAndLaterOperationsDoNotCount() {
        loseAndStartAfter(5040);
        loseAndStartAfter(-10);
        startAt(50);

        assertThat(reactions.usual()).isEmpty();
    }
}
