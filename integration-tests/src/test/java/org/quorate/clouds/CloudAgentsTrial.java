package org.quorate.clouds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.LabNode;

/** Debian's agents for clouds, on a pair whose nodes have no route out. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CloudAgentsTrial {

    private static final Duration LIMIT = Duration.ofSeconds(50);
    private static final String INSTALL = """
            set -e
            [ ! -e /run/ocf ] || exit 0
            for agent in azure_arm aliyun aws gce; do
                rm /run/sbin/fence_$agent
                install "$1/fake_libraries.py" /run/sbin/fence_$agent
            done
            mkdir /run/ocf
            events=/usr/lib/ocf/resource.d/heartbeat/azure-events-az
            sed "s,http://169.254.169.254/,http://$2/," $events >/run/ocf/events
            grep -q "$2" /run/ocf/events
            chmod 755 /run/ocf/events
            mount --bind /run/ocf/events $events
            """;

    private ClusterUnderTest test;
    private PowerSwitch power;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1", "n2"), List.of(), node -> {
            AzureMock.start(node);
            PowerSwitch.install(node);
            var installed = node.exec("sh", "-c", INSTALL, "sh", AzureMock.SCRIPTS.toString(),
                    AzureMock.ADDRESS);
            assertThat(installed.succeeded()).as(installed.text()).isTrue();
        });
        power = new PowerSwitch(test.lab());
    }

    @AfterAll
    void end() {
        power.close();
        test.close();
    }

    private String load(String text) throws IOException {
        test.mend();
        var node = test.node("n1");
        var file = Path.of("/run/cloud.crm");
        Files.writeString(node.seenFromHere(file), text + """
                property failure-detection=2s
                primitive data ocf:heartbeat:symlink params link=/run/data target=/
                """);
        return test.crm(node, "-w", "configure", "load", "replace", file.toString()).text();
    }

    private static boolean hasData(LabNode node) {
        return Files.isSymbolicLink(node.seenFromHere(Path.of("/run/data")));
    }

    @ParameterizedTest
    @CsvSource({"azure, vm-", "alibaba, i-gw8", "aws, i-000", "google, vm-"})
    void theExampleTurnsASilentMachineOffAndOn(String cloud, String machine) throws IOException {
        load("");
        assertThat(load(Files.readString(
                ClusterUnderTest.HOME.resolve("config-examples/cloud-fencing/" + cloud + ".crm"))))
                .contains("fences it and takes over data").doesNotContain("warning");
        var owner = test.active("data");
        var idle = test.another(owner);
        power.forget();

        idle.pause();
        awaitTurnedOn(idle);
        assertThat(power.asked()).filteredOn(request -> request.startsWith("off ")).singleElement().asString()
                .startsWith("off " + idle.name() + " " + machine);
        test.mend();

        owner.kill9();
        // That is less than priority-fencing-delay, so the agent has reported the machine as off.
        test.await("the data has moved", LIMIT, () -> hasData(idle));
        awaitTurnedOn(owner);
    }

    private void awaitTurnedOn(LabNode node) {
        test.await(node.name() + " is turned on", LIMIT,
                () -> power.asked().stream().anyMatch(request -> request.startsWith("on " + node.name()))
                        && node.isAlive());
    }

    @Test
    void azureEventsAzDrainsANodeAndApprovesItsReboot() throws IOException {
        load("""
                property node-health-strategy=custom
                node n1 attributes "#health-azure"=0
                node n2 attributes "#health-azure"=0
                primitive health-azure-events ocf:heartbeat:azure-events-az op monitor interval=2s timeout=60s
                clone health-azure health-azure-events meta allow-unhealthy-nodes=true
                location by-health /!health-.*/ rule #health-azure: defined #uname
                """);
        var owner = test.active("data");
        var azure = new AzureMock(owner);

        azure.announce("Reboot");
        test.await("the reboot is approved", LIMIT, () -> azure.isApproved("Reboot"));
        assertThat(hasData(owner)).isFalse();
        assertThat(hasData(test.another(owner))).isTrue();

        azure.endEvent();
        test.await("the node is healthy again", LIMIT,
                () -> !test.crm(owner, "configure", "show").text().contains("-1000000"));
    }
}
