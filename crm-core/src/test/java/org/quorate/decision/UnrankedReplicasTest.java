package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.decision.plan.UnrankedReplicas;
import org.quorate.state.Story;

class UnrankedReplicasTest {

    @ParameterizedTest
    @CsvSource({"ocf:heartbeat:redis, promotable=true, 1",
            "ocf:heartbeat:redis, promotable=true data-loss=allow, 0",
            "ocf:heartbeat:redis, interleave=true, 0", "ocf:quorate:Redis, promotable=true, 0"})
    void onlyReplicasThatNobodyRanksAreInDanger(String agent, String meta, int dangers) {
        var story = Story.ofMembers(3).crm("primitive server " + agent, "clone cache server meta " + meta);

        assertThat(UnrankedReplicas.in(story.state(), Story.NOON)).hasSize(dangers)
                .allMatch(danger -> danger.text().endsWith("crm resource meta cache set data-loss allow"));
    }
}
