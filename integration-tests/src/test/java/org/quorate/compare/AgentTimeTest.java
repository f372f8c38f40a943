package org.quorate.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.history.HistoryEvent;
import org.quorate.history.HistoryEvent.Fact;

class AgentTimeTest {

    @Test
    void agentsThatRunAtOnceCountOnceAndOnlyWithinTheOutage() {
        var events = List.of(ran("start", 1, 5), ran("fence", 12, 14), ran("notify", 11, 15),
                ran("monitor", 15, 18),
                ran("start", 18, 30));

        assertThat(AgentTime.within(events, Instant.ofEpochSecond(10), Instant.ofEpochSecond(20)))
                .hasSeconds(6);
    }

    private static HistoryEvent ran(String operation, int from, int until) {
        return HistoryEvent.of(1, Instant.ofEpochSecond(until), HistoryEvent.Kind.RESULT, "")
                .with(Fact.OPERATION, operation).with(Fact.TOOK, (until - from) + "s");
    }
}
