package org.quorate.executor.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.agent.AgentAction;
import org.quorate.executor.ExecutorFixture;
import org.quorate.model.AgentName;

class KernelStateTest {

    private static List<String> commands(String agent, Map<String, String> parameters) {
        return KernelState.commands(
                ExecutorFixture.call(AgentName.ocf("quorate", agent), AgentAction.START, parameters));
    }

    @Test
    void aVirtualServerIsNamedAsItsAgentNamesIt() {
        assertThat(commands("VirtualServer", Map.of("ip", "fd00::1", "port", "53", "protocol", "udp")))
                .containsExactly("ipvsadm -D -u [fd00::1]:53");
        assertThat(commands("VirtualServer", Map.of("fwmark", "7"))).containsExactly("ipvsadm -D -f 7");
    }

    @Test
    void aRouteIsDeletedInItsFamily() {
        assertThat(commands("IProute", Map.of("route", "default via fd00::1")))
                .containsExactly("ip -6 route del default via fd00::1");
    }

    @Test
    void anEmptyRuleDeletesNothing() {
        assertThat(commands("IPrule", Map.of("rule", " "))).isEmpty();
    }
}
