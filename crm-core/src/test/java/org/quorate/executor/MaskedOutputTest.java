package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.agent.Vault;
import org.quorate.agent.check.CheckSettings;
import org.quorate.executor.folders.OutputFolder;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.model.AgentName;

/** A password that a program was given is masked in all that is taken from its output. */
class MaskedOutputTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    @AutoClose
    private ExecutorFixture shop;
    private FakeFenceAgent fence;

    @BeforeEach
    void open() throws IOException {
        fence = new FakeFenceAgent(folder.resolve("fence"));
        shop = ExecutorFixture.withFenceAgents(folder, folder.resolve("fence"));
    }

    private AgentOutcome start(AgentName agent, Map<String, String> parameters) {
        return shop.run(ExecutorFixture.call(agent, AgentAction.START, parameters));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"password | geheim", "api_token | geheim",
            "opts | --user=root --password=geheim", "opts | --password='geheim' -v",
            "url | postgres://ann:geheim@db/shop"})
    void inAnExitReason(String name, String value) throws IOException {
        var agent = shop.agent("login",
                "echo 'ocf-exit-reason:no login with geheim' >&2; echo geheim; exit 1");

        assertThat(start(agent, Map.of(name, value))).asString().contains("exitReason=no login with ******")
                .doesNotContain("geheim");
    }

    @Test
    void inTheLastLineThatStandsInForAReasonAlsoIfOnePasswordContainsAnother() throws IOException {
        var agent = shop.agent("login", "echo \"$OCF_RESKEY_user: $OCF_RESKEY_root_password\" >&2; exit 1");

        var outcome = start(agent,
                Map.of("user", "anna", "password", "geheim", "root_password", "geheim\nnis"));

        assertThat(outcome).asString().contains("exitReason=anna: ******,");
    }

    @ParameterizedTest
    @CsvSource({"usr/lib/nagios/plugins", "usr/lib64/nagios/plugins"})
    void inTheTextOfAPlugin(String plugins) throws IOException {
        var file = Files.createDirectories(folder.resolve(plugins)).resolve("check_web");
        Files.writeString(file, "#!/bin/sh\necho \"slow for ${1#*=}\"; exit 1\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        var plugin = AgentName.parse("nagios:check_web").orElseThrow();
        var parameters = Map.of("password", "ganz geheim");
        start(plugin, parameters);

        assertThat(shop.run(ExecutorFixture.call(plugin, AgentAction.MONITOR, parameters))).asString()
                .contains("exitReason=slow for ******,");
    }

    @Test
    void inTheFindingOfAScriptCheck() throws IOException {
        start(CheckSettings.AGENT,
                Map.of("kind", "script", "target", "password=geheim; echo \"no $password\"; exit 1"));

        assertThat(Files.readString(shop.file("quorate-Check-web.state"))).contains("no ******");
    }

    @Test
    void inTheFailureOfAWebhook() {
        var launcher = new AgentLauncher(shop.settings, ResourceCgroups.none(),
                new OutputFolder(shop.settings.output()), new PlainVault());
        var hook = "https://chat.example.org/hook/geheim";

        for (var recipient : List.of(hook, new PlainVault().seal(hook))) {
            var ended = launcher.command(
                    List.of("/bin/sh", "-c", "echo ${#CRM_alert_recipient} $CRM_alert_recipient; exit 1"),
                    Map.of("CRM_alert_recipient", recipient), LIMIT, new AgentRun());

            assertThat(ended.failure(LIMIT).orElseThrow()).contains(": 36 ", "******")
                    .doesNotContain("geheim");
        }
    }

    /** An alert is a command with its attributes in the environment. Its failure goes to the log. */
    @Test
    void inTheFailureOfAnAlert() {
        var launcher = new AgentLauncher(shop.settings, ResourceCgroups.none(),
                new OutputFolder(shop.settings.output()), Vault.NONE);

        var ended = launcher.command(List.of("/bin/sh", "-c", "echo \"no $smtp_passwd\"; exit 1"),
                Map.of("smtp_passwd", "geheim"), LIMIT, new AgentRun());

        assertThat(ended.failure(LIMIT)).contains("it exited with 1: no ******");
    }

    private FenceOutcome fenced(Map<String, String> parameters) {
        var device = new FenceDevice("f1", "fence_test", new TreeMap<>(parameters));
        shop.executor.fencing().fence(1,
                new FenceOrder(List.of(device), FenceAction.OFF, "node2", LIMIT, Duration.ZERO));
        await().atMost(LIMIT).until(() -> shop.fenced.containsKey(1L));
        return shop.fenced.getOrDefault(1L, new FenceOutcome.IsOff());
    }

    @Test
    void inTheFailureOfAFenceAgent() {
        // This agent fails with the words "no such plug".
        assertThat(fenced(Map.of("passwd", "such", "mode", "fail", "pcmk_host_list", "node2"))).asString()
                .contains("why=exit status 1: no ****** plug").doesNotContain("such");
    }

    @Test
    void butNotInTheListOfHostsThatADeviceKnows() throws IOException {
        fence.knows("node2,\n");

        assertThat(fenced(Map.of("passwd", "node", "pcmk_host_check", "dynamic-list")))
                .isInstanceOf(FenceOutcome.Done.class);
    }
}
