package org.quorate.crmsh.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeWordsTest {

    private final TimeWords times = new TimeWords(Instant.parse("2026-03-10T12:00:00Z"),
            ZoneId.of("Europe/Berlin"));

    @ParameterizedTest
    @CsvSource({"1h, 10T11:00:00", "5 minutes ago, 10T11:55:00", "-2d, 08T12:00:00", "500ms, 10T11:59:59.5",
            "9:30, 10T08:30:00", "2pm, 09T13:00:00", "12am, 09T23:00:00", "yesterday 14:05:30, 09T13:05:30",
            "2026/3/5 12:30, 05T11:30:00", "2026-03-05, 04T23:00:00",
            "2026-03-05T10:00:00.123Z, 05T10:00:00.123",
            "2026-03-05T10:00+05:30, 05T04:30:00"})
    void parsesTypedTimesAndItsOwnOutput(String typed, String utc) {
        var meant = Instant.parse("2026-03-" + utc + "Z");

        assertThat(times.parse(typed)).contains(meant);
        assertThat(times.parse(times.text(meant))).contains(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "12", "25:00", "13pm", "2026-02-30", "soon", "99999999999999999999h"})
    void refusesInvalidTimes(String typed) {
        assertThat(times.parse(typed)).isEmpty();
    }
}
