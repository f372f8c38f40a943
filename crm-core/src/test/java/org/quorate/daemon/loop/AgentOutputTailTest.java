package org.quorate.daemon.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.AgentName;

class AgentOutputTailTest {

    private static AgentCall call(AgentAction action) {
        return new AgentCall("db", AgentName.parse("ocf:heartbeat:mysql").orElseThrow(), action,
                new TreeMap<>(Map.of("admin-password", "geheim", "user", "geheimrat")), new TreeMap<>(),
                Duration.ofSeconds(20));
    }

    @Test
    void masksSecretsInTheOutputOfAFailedAgent() {
        var failed = new AgentOutcome.Exited(ExitCode.ERROR, "", "mysql -p geheim\n\n\u001b[31mdenied\n");

        assertThat(AgentOutputTail.of(call(AgentAction.START), failed)).containsExactly("mysql -p ******",
                "\\x1b[31mdenied");
    }

    @Test
    void keepsTheEndOfALongOutput() {
        var failed = new AgentOutcome.TimedOut(Duration.ofSeconds(1),
                "first\n" + "line\n".repeat(50) + "last");

        assertThat(AgentOutputTail.of(call(AgentAction.START), failed)).hasSize(20).endsWith("last")
                .doesNotContain("first");
    }

    @Test
    void ignoresTheOutputOfAProbeThatFindsNothing() {
        var absent = new AgentOutcome.Exited(ExitCode.NOT_RUNNING, "", "not there\n");

        assertThat(AgentOutputTail.of(call(AgentAction.MONITOR), absent)).isEmpty();
        assertThat(AgentOutputTail.ofRecurring(call(AgentAction.MONITOR), absent))
                .containsExactly("not there");
    }
}
