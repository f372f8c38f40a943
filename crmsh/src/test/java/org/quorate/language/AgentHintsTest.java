package org.quorate.language;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.AgentName;

class AgentHintsTest {

    @ParameterizedTest
    @CsvSource({"stonith:fence_watchdog, watchdog = auto", "stonith:fence_sdb, there is no agent",
            "ocf:pacemaker:control, there is no agent", "ocf:heartbeat:controld, needs Corosync"})
    void noHintLeadsToAnUnfitAgent(String typed, String said) {
        var agents = new AgentResolver(KnownAgents.of("stonith:fence_sbd", "ocf:pacemaker:controld"));

        assertThat(agents.missing(AgentName.parse(typed).orElseThrow())).singleElement().asString()
                .contains(said).doesNotContain("did you mean");
    }

    @Test
    void nobodyIsSentToInstallControld() {
        assertThat(new AgentResolver(KnownAgents.of("ocf:quorate:Dummy")).resolve("controld")).asString()
                .contains("needs Corosync");
    }

    @Test
    void aWitnessNeedsNoInstalledAgent() {
        assertThat(new AgentResolver(KnownAgents.of("ocf:quorate:Dummy"))
                .missing(AgentName.parse("stonith:external/sbd").orElseThrow())).isEmpty();
    }
}
