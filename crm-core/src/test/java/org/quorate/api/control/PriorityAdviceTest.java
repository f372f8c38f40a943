package org.quorate.api.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Timings;
import org.quorate.membership.Vitals;

class PriorityAdviceTest {

    private static final Timings CALM = Timings.from(Timings.CALM_WITHOUT_PRIORITY);

    private static List<String> advice(ThreadPriority urgency, Timings inForce) {
        return advice(urgency, inForce, true);
    }

    private static List<String> advice(ThreadPriority urgency, Timings inForce, boolean isDetectionSet) {
        var vitals = new Vitals(urgency, Duration.ZERO, Duration.ZERO, new TreeMap<>(), 0, 0);
        return PriorityAdvice.of(
                new Punctuality(vitals, urgency, Duration.ZERO, Duration.ZERO), inForce, isDetectionSet);
    }

    @Test
    void aSmallMachineIsNotToldToSetWhatTheClusterFindsItself() {
        assertThat(advice(ThreadPriority.FAVOURED, Timings.DEFAULT, false)).isEmpty();
        assertThat(advice(ThreadPriority.NONE, Timings.DEFAULT, false)).hasSize(1);
    }

    @Test
    void realTimePriorityNeedsNoAdvice() {
        assertThat(advice(ThreadPriority.REAL_TIME, Timings.DEFAULT)).isEmpty();
    }

    @Test
    void withoutRealTimePriorityAdviceDependsOnFailureDetection() {
        assertThat(advice(ThreadPriority.NONE, Timings.DEFAULT)).singleElement().asString()
                .contains("no real-time priority", "failure-detection=500ms", "LimitRTPRIO=2");
        assertThat(advice(ThreadPriority.FAVOURED, Timings.DEFAULT)).singleElement()
                .asString()
                .contains("only niceness", "cpu.rt_runtime_us");
        assertThat(advice(ThreadPriority.NONE, CALM)).isEmpty();
    }
}
