package org.quorate.api.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Timings;
import org.quorate.status.GuardianTiming;

class GuardianAdviceTest {

    private static final String WELL = "priority real-time\nlocked 1\nmay-take 180\ntakes 6\n";

    private static List<String> advice(String changed, Timings timings) {
        return GuardianAdvice.of(GuardianTiming.parse(WELL + changed).orElseThrow(), ThreadPriority.REAL_TIME,
                timings);
    }

    @Test
    void aGuardianThatFitsTheBudgetNeedsNone() {
        assertThat(advice("takes 200\nlate 20", Timings.DEFAULT)).isEmpty();
    }

    @Test
    void itSaysWhatWasLateAndWhatWouldBe() {
        assertThat(advice("late 50", Timings.DEFAULT)).singleElement().asString().contains("30 ms later");
        assertThat(advice("takes 202", Timings.DEFAULT)).singleElement().asString().contains("needs 202 ms");
    }

    @Test
    void priorityAndMemoryMatterOnlyForShortTimes() {
        assertThat(advice("priority nice\nlocked 0", Timings.DEFAULT)).hasSize(2)
                .anyMatch(line -> line.contains("no real-time priority"))
                .anyMatch(line -> line.contains("not locked in memory"));
        assertThat(advice("priority nice\nlocked 0", Timings.from(Duration.ofSeconds(2)))).isEmpty();
    }

    @Test
    void whatIsNoReportIsNotTakenForOne() {
        assertThat(GuardianTiming.parse("")).isEmpty();
        assertThat(GuardianTiming.parse(WELL + "takes soon")).isEmpty();
    }
}
