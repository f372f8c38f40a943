package org.quorate.language;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.AgentName;

class AgentResolverTest {

    private final AgentResolver resolver = new AgentResolver(KnownAgents.of("lsb:nginx", "systemd:redis"));

    @ParameterizedTest
    @CsvSource({"nginx, 0", "redis, 0", "other, 1"})
    void aServiceIsAnInitScriptOrAUnit(String type, int problems) {
        assertThat(resolver.missing(new AgentName("service", "", type))).hasSize(problems);
    }
}
