package org.quorate.api.hazards;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.state.Boot;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.NodeStatus.Traits;
import org.quorate.state.apply.Apply;
import org.quorate.state.ownership.FeatureLevel;

class WatchdogGracesTest {

    private static final long ONE_SECOND_WATCHDOG = 2500;

    private static List<Problem> problems(long resetTakesMillis, String agent, String grace) {
        var traits = new Traits(Kind.NODE, Isolation.GUARDIAN, FeatureLevel.NEWEST, Boot.UNKNOWN,
                Duration.ofMillis(resetTakesMillis));
        var joined = Apply.apply(ClusterState.EMPTY, 1,
                new Command.NodeJoined(new NodeName("n1"), new Incarnation(1), "a life", traits,
                        Instant.EPOCH));
        var state = Apply.apply(joined.state(), 2, new Command.RaiseLevel(FeatureLevel.NEWEST, Instant.EPOCH))
                .state();
        return WatchdogGraces.grave(state,
                Configuration.EMPTY.withResources(List.of(new Resource.Primitive(new ResourceId("r"),
                        AgentName.ocf("heartbeat", agent), List.of(),
                        List.of(NvSet.of(Map.of("grace", grace))),
                        List.of()))));
    }

    @Test
    void aLongGraceOfDataIsRefusedWithTheValuesThatWouldDo() {
        assertThat(problems(ONE_SECOND_WATCHDOG, "Filesystem", "40s")).singleElement()
                .extracting(Problem::message).asString()
                .contains("the watchdog of n1, which resets a machine that stands still for 1s",
                        "use grace=5s or less", "'watchdog = auto 40s'");
        assertThat(problems(20_500, "Filesystem", "40s")).singleElement().extracting(Problem::message)
                .asString().contains("use grace=10s or less");
        assertThat(problems(80_500, "Filesystem", "40s")).isEmpty();
    }

    @Test
    void theDefaultGraceAndWhatArmsNoWatchdogPass() {
        assertThat(problems(ONE_SECOND_WATCHDOG, "Filesystem", "5s")).isEmpty();
        assertThat(problems(ONE_SECOND_WATCHDOG, "IPaddr2", "40s")).isEmpty();
        assertThat(problems(0, "Filesystem", "40s")).isEmpty();
    }
}
