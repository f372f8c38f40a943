package org.quorate.executor.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.FakeFenceAgent;

class ProcessFenceRunnerTest {

    private static final String WITH_STATUS = "<action name=\"reboot\"/><action name=\"status\"/>";

    private ExecutorFixture shop;
    private FakeFenceAgent agent;
    private long ticket;

    @BeforeEach
    void open(@TempDir Path temporary) throws IOException {
        agent = new FakeFenceAgent(temporary.resolve("fence"));
        shop = ExecutorFixture.withFenceAgents(temporary, temporary.resolve("fence"));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    private static FenceDevice device(String id, Map<String, String> parameters) {
        return new FenceDevice(id, "fence_test", new TreeMap<>(parameters));
    }

    /** Uses a static host list, so that the device is not queried first. */
    private FenceOutcome fence(FenceAction action, Map<String, String> parameters, Duration timeout) {
        var all = new TreeMap<>(parameters);
        all.putIfAbsent("pcmk_host_list", "n2");
        return fence(action, timeout, device("f1", all));
    }

    private FenceOutcome fence(FenceAction action, Duration timeout, FenceDevice... devices) {
        return fence(new FenceOrder(List.of(devices), action, "n2", timeout, Duration.ZERO));
    }

    private FenceOutcome fenceUnproved(String power) {
        return fence(new FenceOrder(List.of(device("f1", Map.of("pcmk_host_list", "n2", "power", power))),
                FenceAction.REBOOT, "n2", Duration.ofSeconds(20), Duration.ZERO, Set.of("f1"),
                Optional.empty()));
    }

    private FenceOutcome fence(FenceOrder order) {
        long mine = ++ticket;
        shop.executor.fencing().fence(mine, order);
        await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(5))
                .until(() -> shop.fenced.containsKey(mine));
        return shop.fenced.getOrDefault(mine, new FenceOutcome.Failed("no outcome", ""));
    }

    @Test
    void givesTheAgentItsParametersOnStdin() throws IOException {
        var outcome = fence(FenceAction.REBOOT, Map.of("pcmk_host_map", "n2:7"), Duration.ofSeconds(20));

        assertThat(outcome).isInstanceOf(FenceOutcome.Done.class);
        assertThat(agent.asked()).containsExactly("action=reboot nodename=n2 plug=7 ");
    }

    @Test
    void anUnprovedDeviceThatCallsItsTargetOffDoesNotShoot() throws IOException {
        agent.canDo(WITH_STATUS);

        assertThat(fenceUnproved("off")).isInstanceOfSatisfying(FenceOutcome.Failed.class,
                failed -> assertThat(failed.why()).contains("has never called n2 on", "confirm-dead n2"));
        assertThat(agent.asked()).singleElement().asString().startsWith("action=status");
    }

    @Test
    void anOnJustBeforeTheShotIsEnoughAlsoForARepeat() throws IOException {
        agent.canDo(WITH_STATUS);

        assertThat(List.of(fenceUnproved("on"), fenceUnproved("on")))
                .hasOnlyElementsOfType(FenceOutcome.Done.class);
        assertThat(agent.asked()).map(line -> line.split(" ", 2)[0]).containsExactly("action=status",
                "action=reboot", "action=reboot");
    }

    @Test
    void anAgentWithoutStatusOwesNoProof() throws IOException {
        assertThat(fenceUnproved("off")).isInstanceOf(FenceOutcome.Done.class);
        assertThat(fence(FenceAction.STATUS, Map.of(), Duration.ofSeconds(20)))
                .isInstanceOf(FenceOutcome.NoStatus.class);
        assertThat(agent.asked()).singleElement().asString().startsWith("action=reboot");
    }

    @Test
    void anAgentThatWouldOnlyRequestAResetIsToldToConfirmOff() throws IOException {
        agent.has("<parameter name=\"method\"><content type=\"select\" default=\"cycle\"/></parameter>",
                WITH_STATUS);

        fence(FenceAction.REBOOT, Map.of(), Duration.ofSeconds(20));

        assertThat(agent.asked()).singleElement().asString().contains("method=onoff");
    }

    @Test
    void turnsOffAndOnWhereTheAgentCannotReboot() throws IOException {
        agent.canDo("<action name=\"off\"/><action name=\"on\"/>");

        fence(FenceAction.REBOOT, Map.of(), Duration.ofSeconds(20));

        assertThat(agent.asked()).containsExactly(
                "action=off nodename=n2 plug=n2 ",
                "action=on nodename=n2 plug=n2 ");
    }

    @Test
    void anUnfencingDeviceDoesNotTurnTheNodeBackOn() throws IOException {
        agent.canDo("<action name=\"off\"/><action name=\"on\" automatic=\"1\"/>");

        fence(FenceAction.REBOOT, Map.of(), Duration.ofSeconds(20));

        assertThat(agent.asked()).containsExactly("action=off nodename=n2 plug=n2 ");
    }

    @Test
    void triesAgainAndThenSaysWhyItFailed() throws IOException {
        var outcome = fence(FenceAction.OFF, Map.of("mode", "fail", "pcmk_off_retries", "1"),
                Duration.ofSeconds(20));

        assertThat(outcome).isInstanceOfSatisfying(FenceOutcome.Failed.class,
                failed -> assertThat(failed.why()).contains("no such plug"));
        assertThat(agent.asked()).hasSize(2);
    }

    @Test
    void liftsTheAgentsOwnLimitsOnASlowDevice() {
        assertThat(fence(FenceAction.OFF, Map.of("mode", "slow"), Duration.ofSeconds(20)))
                .isInstanceOf(FenceOutcome.Done.class);
    }

    @Test
    void killsAnAgentThatHangs() {
        var outcome = fence(FenceAction.OFF, Map.of("mode", "hang"), Duration.ofMillis(500));

        assertThat(outcome).isInstanceOf(FenceOutcome.TimedOut.class);
    }

    @Test
    void tellsOffFromOnInAStatus() throws IOException {
        agent.canDo(WITH_STATUS);
        assertThat(fence(FenceAction.STATUS, Map.of(), Duration.ofSeconds(20)))
                .isInstanceOf(FenceOutcome.IsOff.class);
    }

    @Test
    void turnsAllOffBeforeItTurnsAnyOnAgain() throws IOException {
        agent.canDo("<action name=\"reboot\"/><action name=\"off\"/><action name=\"on\"/>");
        var one = device("f1", Map.of("pcmk_host_map", "n2:left"));
        var other = device("f2", Map.of("pcmk_host_map", "n2:right"));

        var outcome = fence(FenceAction.REBOOT, Duration.ofSeconds(20), one, other);

        assertThat(outcome).isInstanceOf(FenceOutcome.Done.class);
        assertThat(agent.asked()).containsExactly("action=off nodename=n2 plug=left ",
                "action=off nodename=n2 plug=right ", "action=on nodename=n2 plug=left ",
                "action=on nodename=n2 plug=right ");
    }

    @Test
    void failsIfOneOfSeveralDevicesFails() throws IOException {
        agent.canDo("<action name=\"off\"/><action name=\"on\"/>");
        var bad = device("f1", Map.of("pcmk_host_list", "n2", "mode", "fail", "pcmk_off_retries", "0"));
        var good = device("f2", Map.of("pcmk_host_list", "n2"));

        var outcome = fence(FenceAction.REBOOT, Duration.ofSeconds(20), good, bad);

        assertThat(outcome).isInstanceOf(FenceOutcome.Failed.class);
        assertThat(agent.asked()).noneMatch(asked -> asked.startsWith("action=on"));
    }

    @Test
    void succeedsEvenIfTheNodeCannotBeTurnedOnAgain() throws IOException {
        agent.canDo("<action name=\"off\"/><action name=\"on\"/>");

        var outcome = fence(FenceAction.REBOOT,
                Map.of("pcmk_on_action", "status mode=fail", "pcmk_on_retries",
                        "0"),
                Duration.ofSeconds(20));

        assertThat(outcome).isInstanceOf(FenceOutcome.Done.class);
        assertThat(agent.asked()).hasSize(2);
    }

    @Test
    void asksADeviceWithoutHostsForItsList() throws IOException {
        agent.canDo("<action name=\"reboot\"/><action name=\"list\"/>");
        agent.knows("1,n1\n7,vm-2\n");
        var parameters = Map.of("pcmk_host_check", "dynamic-list", "pcmk_host_map", "n2:vm-2");

        assertThat(fence(FenceAction.REBOOT, Duration.ofSeconds(20), device("f1", parameters)))
                .isInstanceOf(FenceOutcome.Done.class);
        assertThat(fence(FenceAction.REBOOT, Duration.ofSeconds(20), device("f2", Map.of())))
                .isInstanceOfSatisfying(FenceOutcome.Failed.class,
                        failed -> assertThat(failed.why()).contains("f2 cannot fence n2"));
        assertThat(agent.asked()).containsExactly("action=list ", "action=reboot nodename=n2 plug=vm-2 ",
                "action=list ");
    }

    @Test
    void asksForTheStatusWhereThereIsNoList() throws IOException {
        agent.canDo("<action name=\"reboot\"/><action name=\"list\"/><action name=\"status\"/>");
        var retries = Map.of("pcmk_list_retries", "0", "pcmk_status_retries", "0");
        var stranger = new TreeMap<>(retries);
        stranger.put("is_unknown", "true");

        assertThat(fence(FenceAction.REBOOT, Duration.ofSeconds(20), device("f1", retries)))
                .isInstanceOf(FenceOutcome.Done.class);
        assertThat(agent.asked()).containsExactly("action=list ", "action=status nodename=n2 plug=n2 ",
                "action=reboot nodename=n2 plug=n2 ");
        assertThat(fence(FenceAction.REBOOT, Duration.ofSeconds(20), device("f2", stranger)))
                .isInstanceOf(FenceOutcome.Failed.class);
    }

    @Test
    void waitsForTheDelayOfTheNodeAndCanBeCancelledMeanwhile() throws IOException {
        var slow = device("f1", Map.of("pcmk_host_list", "n2", "pcmk_delay_base", "n1:0;n2:1h"));

        shop.executor.fencing().fence(99, new FenceOrder(List.of(slow), FenceAction.REBOOT, "n2",
                Duration.ofSeconds(20), Duration.ZERO));
        shop.executor.fencing().cancel(99);

        await().atMost(Duration.ofSeconds(20)).until(() -> shop.fenced.containsKey(99L));
        assertThat(agent.asked()).isEmpty();
    }

    @Test
    void aListWithoutTheTargetIsNotKept() throws IOException {
        agent.canDo("<action name=\"reboot\"/><action name=\"list\"/>");
        agent.knows("");
        assertThat(fence(FenceAction.REBOOT, Duration.ofSeconds(20), device("f1", Map.of())))
                .isInstanceOf(FenceOutcome.Failed.class);

        agent.knows("n2");

        assertThat(fence(FenceAction.REBOOT, Duration.ofSeconds(20), device("f1", Map.of())))
                .isInstanceOf(FenceOutcome.Done.class);
    }

    @Test
    void aTargetIsOffOnlyIfEveryDeviceSaysSo() throws IOException {
        agent.canDo(WITH_STATUS);
        var off = device("left", Map.of("pcmk_host_list", "n2"));
        var on = device("right", Map.of("pcmk_host_list", "n2", "power", "on"));

        assertThat(fence(FenceAction.STATUS, Duration.ofSeconds(20), off, off))
                .isInstanceOf(FenceOutcome.IsOff.class);
        assertThat(fence(FenceAction.STATUS, Duration.ofSeconds(20), off, on))
                .isInstanceOf(FenceOutcome.Done.class);
        assertThat(fence(FenceAction.STATUS, Duration.ofSeconds(20), on, off))
                .isInstanceOf(FenceOutcome.Done.class);
    }

    @Test
    void aQuestionThatHangsDelaysNoFencing() throws IOException {
        agent.canDo(WITH_STATUS);
        var device = device("f1", Map.of("pcmk_host_list", "n2", "power", "hang"));
        shop.executor.fencing().fence(++ticket, new FenceOrder(List.of(device), FenceAction.STATUS, "n2",
                Duration.ofMinutes(10), Duration.ZERO));
        await().until(() -> !agent.asked().isEmpty());

        assertThat(fence(FenceAction.REBOOT, Duration.ofSeconds(20), device))
                .isInstanceOf(FenceOutcome.Done.class);
    }
}
