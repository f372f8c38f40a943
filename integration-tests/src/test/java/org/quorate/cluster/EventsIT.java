package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.quorate.crmsh.lab.LabNode;

/** Events that the daemon detects between monitors, and how it reports them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EventsIT {

    @AutoClose
    private ClusterUnderTest test;
    private LabNode node;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1"), List.of());
        node = test.node("n1");
    }

    private void configure(String line) throws IOException {
        test.crm(node, ("-w configure " + line).split(" ", -1));
        test.awaitSettled();
    }

    private void run(String script) throws IOException {
        var output = node.exec("sh", "-c", script);
        assertThat(output.exit()).as(output.text()).isZero();
    }

    private void awaitOutput(String script, String text) {
        await().atMost(ClusterUnderTest.RECOVERY)
                .untilAsserted(() -> assertThat(node.exec("sh", "-c", script).text()).contains(text));
    }

    @Test
    void anAddressThatSomebodyRemovesComesBack() throws IOException {
        configure("primitive vip ocf:quorate:IPaddr params ip=10.77.0.100 op monitor interval=1h");

        run("ip addr del 10.77.0.100/24 dev eth0");

        awaitOutput("ip addr", "10.77.0.100/24");
    }

    @Test
    void aLinkThatGoesDownFailsItsCheck() throws IOException {
        run("ip link add va type veth peer name vb && ip link set va up && ip link set vb up"
                + " && ip addr add 10.78.0.1/24 dev va");
        awaitOutput("ip link show va", "state UP");
        configure("primitive link ocf:quorate:Check params kind=interface target=va op monitor interval=1h");
        var attribute = ClusterUnderTest.HOME + "/lib/helpers/attrd_updater -Q -n link";
        awaitOutput(attribute, "value=\"1\"");

        run("ip link set vb down");

        awaitOutput(attribute, "value=\"0\"");
    }

    @Test
    void aStartThatTookMostOfItsTimeoutIsWarnedOf() throws IOException {
        configure("primitive slow ocf:quorate:Dummy params op_sleep_start=1 op start timeout=60s");
        assertThat(test.crm(node, "status").text()).doesNotContain("its start took");

        run("echo 'primitive slow ocf:quorate:Dummy params op_sleep_start=1"
                + " op start timeout=1100ms' >/run/slow");
        configure("load update /run/slow");

        assertThat(test.crm(node, "status").text()).contains("its start took", "timeout=");
    }

    @Test
    void anAlertAgentIsNotifiedOfAStartWhileAnotherHangs() throws IOException {
        run("""
                printf '#!/bin/sh\\nenv >>"$CRM_alert_recipient"\\n' >/run/told
                printf '#!/bin/sh\\nexec sleep 1000\\n' >/run/hangs
                chmod +x /run/told /run/hangs""");
        configure("alert a1 /run/hangs");
        configure("alert a2 /run/told to /run/heard");

        configure("primitive noted ocf:quorate:Dummy");

        for (var variable : List.of("kind=resource", "rsc=noted", "task=start", "rc=0", "node=n1")) {
            awaitOutput("cat /run/heard", "CRM_alert_" + variable + "\n");
        }
        assertThat(node.exec("cat", "/run/heard").text()).containsPattern("_timestamp=[\\d:]{8}\\.\\d{6}\n");
    }

    @Test
    void anAddressIsAddedAnnouncedAndRemoved() throws IOException {
        configure("primitive plain ocf:quorate:IPaddr params ip=10.77.0.101 meta target-role=Stopped");
        var client = test.lab().client();
        assertThat(client.exec("sh", "-c", "ip neigh replace 10.77.0.101 lladdr 02:00:00:00:99:99 nud stale"
                + " $(ip route get 10.77.0.101 | grep -o 'dev [^ ]*')").text()).isEmpty();

        test.crm(node, "-w", "resource", "start", "plain");

        awaitOutput("ip addr", "10.77.0.101/24 brd 10.77.0.255");
        await().untilAsserted(() -> assertThat(client.exec("ip", "neigh", "show", "10.77.0.101").text())
                .contains("lladdr").doesNotContain("00:99:99"));
        test.crm(node, "-w", "resource", "stop", "plain");
        assertThat(node.exec("ip", "addr").text()).doesNotContain("10.77.0.101");
    }
}
