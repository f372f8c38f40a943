package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.AgentName;

class RefusedLoginsTest {

    private static final String DENIED = "ERROR 1698 (28000): Access denied for user 'root'@'localhost'";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {"galera|1|" + DENIED + "|true",
            "mysql|1|ERROR 1040 (08004): Too many connections|true", "mysql|7|" + DENIED + "|false",
            "mariadb|8|" + DENIED + "|false", "anything|1|" + DENIED + "|false",
            "mysql|1|ERROR 2002 (HY000): Can't connect to local server|false",
            "mysql|1|ERROR 1146 (42S02): Table 'shop.orders' doesn't exist|false"})
    void onlyARefusalByTheAgentsOwnServerIsNoFailure(String agent, int exit, String output,
            boolean isExcused) {
        var monitor = new AgentCall("db", AgentName.ocf("heartbeat", agent), AgentAction.MONITOR,
                new TreeMap<>(),
                new TreeMap<>(), Duration.ofSeconds(1));

        var outcome = RefusedLogins.excused(monitor, new AgentOutcome.Exited(ExitCode.of(exit), "", output));

        assertThat(outcome.whyNotRun().filter(why -> why.endsWith(output)).isPresent()).isEqualTo(isExcused);
    }
}
