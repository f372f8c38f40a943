package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.AgentName;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.rules.KillableAgents;
import org.quorate.rules.ResourceOptions;

class KillableAgentsTest {

    @ParameterizedTest
    @CsvSource({"ocf:heartbeat:IPaddr2, '', true", "ocf:quorate:anything, '', true",
            "ocf:heartbeat:Squid, '', true", "ocf:heartbeat:Filesystem, '', false",
            "ocf:linbit:drbd, '', false", "systemd:nginx, '', false", "systemd:nginx, kill, true",
            "ocf:heartbeat:IPaddr2, fence, false", "nagios:check_http, '', true",
            "ocf:quorate:mysqld, '', false"})
    void onlyListedAgentsAreKillableUnlessOverridden(String agent, String isolation,
            boolean expected) {
        assertThat(isKillable(agent, Map.of(), isolation)).isEqualTo(expected);
    }

    @Test
    void aServiceStartedThroughSystemdIsNotKillable() {
        assertThat(isKillable("ocf:heartbeat:tomcat", Map.of("force_systemd", "false"), "")).isTrue();
        assertThat(isKillable("ocf:heartbeat:tomcat", Map.of("force_systemd", "true"), "")).isFalse();
    }

    private static boolean isKillable(String agent, Map<String, String> parameters, String isolation) {
        var meta = new TreeMap<>(
                isolation.isEmpty() ? Map.<String, String>of() : Map.of("isolation", isolation));
        var resource = new Resource.Primitive(new ResourceId("web"), AgentName.parse(agent).orElseThrow(),
                List.of(NvSet.of(parameters)), List.of(), List.of());
        return KillableAgents.isKillable(resource, ResourceOptions.of(meta, Exclusivity.AT_MOST_ONE));
    }
}
