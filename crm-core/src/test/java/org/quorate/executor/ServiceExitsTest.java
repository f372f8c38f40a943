package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.ExitCode;
import org.quorate.executor.linux.Posix;
import org.quorate.model.AgentName;

/** A process exit triggers a monitor at once. The regular monitor interval in these tests is ten minutes. */
class ServiceExitsTest {

    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private ExecutorFixture shop;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /**
     * An agent that runs the given start command and finds the service by its pid file. The monitor excludes
     * zombies, because nobody may reap them here.
     */
    private AgentName agent(String start) throws IOException {
        return shop.agent("service", """
                pid=$HA_RSCTMP/service.pid
                case $1 in
                start) %s ;;
                stop) kill "$(cat "$pid")" ;;
                monitor) grep -q '^State:.[^Z]' "/proc/$(cat "$pid")/status" 2>/dev/null || exit 7 ;;
                esac""".formatted(start));
    }

    private void killedServiceIsNoticed(AgentCall start, AgentCall monitor) throws IOException {
        assertThat(shop.run(start).code()).isEqualTo(ExitCode.OK);
        shop.executor.monitors().repeat(1, monitor, INTERVAL);
        await().atMost(LIMIT).until(() -> shop.monitored.size() == 1);

        Posix.kill(shop.pidIn("service.pid"));

        await().atMost(LIMIT).until(() -> shop.monitored.size() == 2);
        assertThat(shop.monitored.getLast().outcome().code()).isEqualTo(ExitCode.NOT_RUNNING);
    }

    @Test
    void aServiceExitTriggersTheMonitor() throws IOException {
        var agent = agent("setsid sleep 1000 >/dev/null 2>&1 & echo $! >\"$pid\"");

        killedServiceIsNoticed(ExecutorFixture.call(agent, AgentAction.START, Map.of()),
                ExecutorFixture.call(agent, AgentAction.MONITOR, Map.of()));
    }

    @Test
    void theExitOfAPidFileServiceTriggersTheMonitor() throws IOException {
        var agent = agent("env -i setsid sh -c 'sleep 1000 >/dev/null 2>&1 & echo $!' >\"$pid\"");
        var parameters = Map.of("pidfile", shop.file("service.pid").toString());

        killedServiceIsNoticed(ExecutorFixture.call(agent, AgentAction.START, parameters),
                ExecutorFixture.call(agent, AgentAction.MONITOR, parameters));
    }

    @Test
    void aRegularStopTriggersNoMonitor() throws IOException {
        var agent = agent("setsid sleep 1000 >/dev/null 2>&1 & echo $! >\"$pid\"");
        shop.run(agent, AgentAction.START);
        shop.executor.monitors().repeat(1, ExecutorFixture.call(agent, AgentAction.MONITOR, Map.of()),
                INTERVAL);
        await().atMost(LIMIT).until(() -> shop.monitored.size() == 1);

        assertThat(shop.run(agent, AgentAction.STOP).code()).isEqualTo(ExitCode.OK);

        ExecutorFixture.awaitDeath(shop.pidIn("service.pid"));
        assertThat(shop.monitored).hasSize(1);
    }
}
