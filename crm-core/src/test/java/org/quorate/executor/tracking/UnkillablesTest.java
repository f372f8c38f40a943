package org.quorate.executor.tracking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.agent.AgentAction.DEMOTE;
import static org.quorate.agent.AgentAction.MONITOR;
import static org.quorate.agent.AgentAction.PROMOTE;
import static org.quorate.agent.AgentAction.START;
import static org.quorate.agent.AgentAction.STOP;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.FakeWatchdog;
import org.quorate.agent.NeedsReset;
import org.quorate.agent.Watchdog.Arming;
import org.quorate.executor.ExecutorFixture;
import org.quorate.model.AgentName;
import org.quorate.node.isolation.GuardOrders;

class UnkillablesTest {

    private final FakeWatchdog watchdog = new FakeWatchdog();
    private ExecutorFixture shop;
    private AgentName agent;
    private NeedsReset need = NeedsReset.STARTED;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder);
        agent = shop.agent("device", "exit $(cat \"$HA_RSCTMP/code\")");
        shop.executor.relyOn(watchdog, _ -> need);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    private AgentOutcome run(AgentAction action, int code) throws IOException {
        Files.writeString(shop.file("code"), Integer.toString(code));
        return shop.run(ExecutorFixture.call(agent, action, Map.of()));
    }

    @Test
    void theWatchdogIsArmedFromBeforeTheStartUntilAStopSucceeds() throws IOException {
        run(START, 1);
        assertThat(watchdog.isArmed).isTrue();

        run(STOP, 1);
        assertThat(watchdog.isArmed).isTrue();

        run(STOP, 0);
        assertThat(watchdog.isArmed).isFalse();
    }

    @Test
    void onlyThePromotedInstanceNeedsTheWatchdog() throws IOException {
        need = NeedsReset.PROMOTED;
        run(START, 0);
        assertThat(watchdog.isArmed).isFalse();

        run(PROMOTE, 0);
        assertThat(watchdog.isArmed).isTrue();

        run(DEMOTE, 0);
        assertThat(watchdog.isArmed).isFalse();
    }

    @Test
    void aResourceFoundByAProbeArmsTheWatchdog() throws IOException {
        need = NeedsReset.PROMOTED;
        run(MONITOR, 8);
        assertThat(watchdog.isArmed).isTrue();

        run(MONITOR, 1);
        assertThat(watchdog.isArmed).isTrue();

        run(MONITOR, 0);
        assertThat(watchdog.isArmed).isFalse();
    }

    @Test
    void aStartIsRefusedIfTheWatchdogCannotBeArmed() throws IOException {
        watchdog.answer = new Arming.Refused("it is busy");
        shop.run(shop.agent("device", "touch \"$HA_RSCTMP/ran\""), START);

        assertThat(shop.file("ran")).doesNotExist();
        assertThat(run(START, 0)).isEqualTo(
                new AgentOutcome.CouldNotRun("the cluster would be unable to isolate it after the start: "
                        + "it is busy"));
    }

    @Test
    void trackedResourcesSurviveADaemonRestart() throws IOException {
        run(START, 0);
        shop.startNextLife();
        shop.executor.relyOn(watchdog, _ -> need);
        assertThat(watchdog.isArmed).isTrue();

        need = NeedsReset.NEVER;
        shop.executor.follow(GuardOrders.NONE);

        assertThat(watchdog.isArmed).isFalse();
        assertThat(run(START, 0).code()).isEqualTo(ExitCode.OK);
        assertThat(watchdog.isArmed).isFalse();
    }
}
