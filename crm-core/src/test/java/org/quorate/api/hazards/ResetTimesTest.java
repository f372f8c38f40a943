package org.quorate.api.hazards;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.state.Boot;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.NodeStatus.Traits;
import org.quorate.state.apply.Apply;

class ResetTimesTest {

    private static ClusterState withMember(Isolation isolation) {
        return Apply.apply(ClusterState.EMPTY, 1,
                new Command.NodeJoined(new NodeName("n1"), new Incarnation(1),
                        "a life", new Traits(Kind.NODE, isolation, 1, Boot.UNKNOWN, Duration.ofMillis(2500)),
                        Instant.EPOCH))
                .state();
    }

    private static Configuration detectingAfter(String time) {
        return Configuration.EMPTY
                .withProperties(List.of(NvSet.of(Map.of("failure-detection", time))));
    }

    @Test
    void failureDetectionIsLongEnoughForTheWatchdogsThatNodesRelyOn() {
        var state = withMember(Isolation.WATCHDOG);

        assertThat(ResetTimes.problem(state, detectingAfter("7s"))).isEmpty();
        assertThat(ResetTimes.problem(state, detectingAfter("6s"))).hasValueSatisfying(
                problem -> assertThat(problem.message()).startsWith("must be no lower than 7000 ms, "
                        + "not 6000 ms"));
        assertThat(ResetTimes.problem(withMember(Isolation.GUARDIAN), detectingAfter("6s"))).isEmpty();
    }
}
