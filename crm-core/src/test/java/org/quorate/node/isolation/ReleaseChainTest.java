package org.quorate.node.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.model.AgentName;
import org.quorate.node.isolation.ReleaseChain.Ending;

class ReleaseChainTest {

    private static final long KILL_AT = 100;
    private static final AgentCall STOP_WEB = call("web", AgentAction.STOP);
    private static final AgentCall DEMOTE_DB = call("db", AgentAction.DEMOTE);
    private static final AgentCall STOP_DB = call("db", AgentAction.STOP);

    private final ReleaseChain chain = ReleaseChain.of(List.of(STOP_WEB, DEMOTE_DB, STOP_DB), KILL_AT);

    private static AgentCall call(String resource, AgentAction action) {
        return new AgentCall(resource, AgentName.ocf("quorate", "Dummy"), action, new TreeMap<>(),
                new TreeMap<>(), Duration.ofSeconds(1));
    }

    @Test
    void aLateCallHasAllThatIsLeftKilledAndRunsOnceMoreWithoutADeadline() {
        var step = chain.after(Ending.LATE);

        assertThat(step.toKill()).containsExactly(STOP_WEB, DEMOTE_DB);
        assertThat(step.finished()).isEmpty();
        assertThat(step.rest().left()).isEqualTo(chain.left());
        assertThat(step.rest().deadline(Map.of())).isEqualTo(Hold.NEVER);
        assertThat(step.rest().after(Ending.LATE).finished()).contains(STOP_WEB);
    }

    @Test
    void onlyTheFailureOfItsLastCallKillsAResource() {
        var web = chain.after(Ending.SUCCEEDED);
        var demote = web.rest().after(Ending.FAILED);
        var stop = demote.rest().after(Ending.FAILED);

        assertThat(List.of(web, demote, stop)).map(ReleaseChain.Step::toKill)
                .containsExactly(List.of(), List.of(), List.of(STOP_DB));
        assertThat(List.of(web, demote, stop)).map(ReleaseChain.Step::finished)
                .containsExactly(Optional.of(STOP_WEB), Optional.empty(), Optional.of(STOP_DB));
    }

    @Test
    void itHasTheEarliestDeadlineOfWhatIsLeft() {
        var postponed = Map.of("db", 2 * KILL_AT);

        assertThat(chain.deadline(postponed)).isEqualTo(KILL_AT);
        assertThat(chain.after(Ending.SUCCEEDED).rest().deadline(postponed)).isEqualTo(2 * KILL_AT);
    }
}
