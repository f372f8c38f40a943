package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Timings;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Vitals;

class PunctualityJsonTest {

    private static final Timings CALM = Timings.from(Timings.CALM_WITHOUT_PRIORITY);

    private static List<String> advice(ThreadPriority urgency, Timings raft, Timings inForce) {
        var vitals = new Vitals(urgency, Duration.ZERO, Duration.ZERO, new TreeMap<>(), 0, 0);
        return PunctualityJson.advice(
                new Punctuality(vitals, urgency, Duration.ZERO, Duration.ZERO, raft), inForce);
    }

    @Test
    void realTimePriorityNeedsNoAdvice() {
        assertThat(advice(ThreadPriority.REAL_TIME, Timings.DEFAULT, Timings.DEFAULT)).isEmpty();
    }

    @Test
    void withoutRealTimePriorityAdviceDependsOnFailureDetection() {
        assertThat(advice(ThreadPriority.NONE, Timings.DEFAULT, Timings.DEFAULT)).singleElement().asString()
                .contains("no real-time priority", "failure-detection=500ms", "LimitRTPRIO=2");
        assertThat(advice(ThreadPriority.FAVOURED, Timings.DEFAULT, Timings.DEFAULT)).singleElement()
                .asString()
                .contains("only niceness", "cpu.rt_runtime_us");
        assertThat(advice(ThreadPriority.NONE, CALM, CALM)).isEmpty();
    }

    @Test
    void advisesARestartIfRaftTimingsAreOutdated() {
        var slow = Timings.from(Duration.ofSeconds(20));

        assertThat(advice(ThreadPriority.REAL_TIME, Timings.DEFAULT, slow)).containsExactly(
                "Raft on this node still uses the timeouts of failure-detection=500ms, not of the 20s in "
                        + "force: to fix that, run 'crm cluster restart' on this node");
        assertThat(advice(ThreadPriority.REAL_TIME, slow, slow)).isEmpty();
    }

    /** Raft's timeouts reach their maximum at a failure-detection of 2.5 s. */
    @Test
    void advisesNoRestartIfRaftTimingsAreUnchanged() {
        assertThat(advice(ThreadPriority.REAL_TIME, Timings.from(Duration.ofSeconds(5)),
                Timings.from(Duration.ofSeconds(20)))).isEmpty();
    }
}
