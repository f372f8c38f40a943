package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.api.status.StatusMaking;
import org.quorate.status.Alarms;

class AlarmsTest {

    private final FakeControl control = new FakeControl();
    private Alarms alarms = Alarms.NONE;

    private List<String> at(int second) {
        // The wall clock runs backwards, and must not matter.
        var step = alarms.step(StatusMaking.of(control, Instant.EPOCH.minusSeconds(3600L * second)),
                Instant.EPOCH.plusSeconds(second));
        alarms = step.alarms();
        return step.events().stream().map(event -> event.get("kind") + " " + event.get("rc")).toList();
    }

    @Test
    void aLossOfQuorumIsToldOnceAndSoIsItsEnd() {
        assertThat(at(0)).isEmpty();
        control.loseQuorum();
        assertThat(at(1)).isEmpty();
        assertThat(at(3)).containsExactly("quorum 1");
        assertThat(at(9)).isEmpty();
        control.regainQuorum();
        assertThat(at(10)).containsExactly("quorum 0");
        assertThat(at(11)).isEmpty();
    }

    @Test
    void aHiccupIsNotTold() {
        at(0);
        control.loseQuorum();
        at(1);
        control.regainQuorum();

        assertThat(at(5)).isEmpty();
    }

    @Test
    void aBootingNodeWaitsAMinuteForItsQuorum() {
        control.loseQuorum();

        assertThat(Stream.of(0, 59, 60).map(this::at)).containsExactly(List.of(), List.of(),
                List.of("quorum 1"));
    }
}
