package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the IPVS commands issued as real servers come and go. IPVS itself is tested on virtual machines. */
@Tag("clusters")
class VirtualServerTest {

    private static final String SERVICE = "-t 10.9.0.9:80";
    private static final String ONE = SERVICE + " -> 127.0.0.1:8001 -g 1";
    private static final String TWO = SERVICE + " -> 127.0.0.1:8002 -g 3";

    private Namespace node;
    private Path table;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        node = Namespace.in(folder);
        table = folder.resolve("table");
        node.run("export FAKE_TABLE='" + table + "'");
    }

    @AfterEach
    void close() throws IOException {
        agent("stop");
        node.run("for file in '" + node.state() + "'/*.server; do kill -9 $(cat $file); done");
        node.close();
    }

    private Namespace.Ended agent(String action, String... more) {
        var all = new ArrayList<>(List.of("ip=10.9.0.9", "port=80", "check_interval=1", "check_timeout=1",
                "servers=127.0.0.1:8001 127.0.0.1:8002=3",
                "ipvsadm=" + Namespace.MODULE.resolve("src/test/fakes/ipvsadm")));
        all.addAll(List.of(more));
        return node.agent("VirtualServer", action, all.toArray(String[]::new));
    }

    /** Starts a real server that answers every request. */
    private void serve(int port) {
        var file = node.state().resolve(port + ".server");
        node.run("setsid " + Namespace.MODULE.resolve("ocf/quorate/.probe") + " 127.0.0.1 " + port + " '"
                + file + ".ready' & echo $! >'" + file + "'");
        await().until(() -> Files.exists(Path.of(file + ".ready")));
    }

    private void end(int port) {
        node.run("kill -9 $(cat '" + node.state().resolve(port + ".server") + "')");
    }

    private void awaitTable(String... lines) {
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(Files.readAllLines(table)).containsExactlyInAnyOrder(lines));
    }

    @Test
    void sendsClientsToTheServersThatWork() throws IOException {
        serve(8001);
        assertThat(agent("monitor").status()).isEqualTo(7);

        assertThat(agent("start")).isEqualTo(new Namespace.Ended(0, ""));

        assertThat(Files.readAllLines(table)).containsExactlyInAnyOrder(SERVICE, ONE);
        assertThat(agent("monitor").status()).isZero();
        serve(8002);
        awaitTable(SERVICE, ONE, TWO);
        end(8001);
        awaitTable(SERVICE, TWO);
        assertThat(agent("stop").status()).isZero();
        assertThat(Files.readAllLines(table)).isEmpty();
        assertThat(agent("monitor").status()).isEqualTo(7);
    }

    @Test
    void isDegradedWhileNoRealServerWorks() {
        agent("start");
        assertThat(agent("monitor", "CRM_meta_interval=5000"))
                .isEqualTo(new Namespace.Ended(190, "ocf-exit-reason:no real server passes its check\n"));

        serve(8001);

        await().until(() -> agent("monitor", "CRM_meta_interval=5000").status() == 0);
    }

    @Test
    void usesTheSorryServerBelowQuorum() throws IOException {
        serve(8001);
        var sorry = SERVICE + " -> 127.0.0.9:80 -g 1";

        agent("start", "sorry_server=127.0.0.9:80", "quorum=2");

        assertThat(Files.readAllLines(table)).containsExactlyInAnyOrder(SERVICE, sorry);
        serve(8002);
        awaitTable(SERVICE, ONE, TWO);
    }

    @Test
    void keepsTheConnectionsOfAServerThatFails() {
        serve(8001);
        serve(8002);
        agent("start", "when_failed=inhibit", "check=/health", "method=tun");
        awaitTable(SERVICE, ONE.replace("-g", "-i"), TWO.replace("-g", "-i"));

        end(8002);

        awaitTable(SERVICE, ONE.replace("-g", "-i"), SERVICE + " -> 127.0.0.1:8002 -i 0");
    }

    @Test
    void detectsAMissingKernelEntry() throws IOException {
        serve(8001);
        agent("start");

        Files.writeString(table, "");

        assertThat(agent("monitor").text()).contains("somebody has removed the virtual server");
    }

    @Test
    void sendsMarkedClientsToAddressesWithTheirOwnPort() throws IOException {
        var marked = new String[]{"ip=", "port=", "fwmark=7", "servers=10.0.0.2=2", "check=none"};

        assertThat(agent("start", marked)).isEqualTo(new Namespace.Ended(0, ""));

        assertThat(Files.readAllLines(table)).containsExactly("-f 7", "-f 7 -> 10.0.0.2 -g 2");
        assertThat(agent("stop", marked).status()).isZero();
        assertThat(agent("start", "ip=", "port=", "fwmark=7", "servers=10.0.0.2").text())
                .contains("set check_port");
    }

    @ParameterizedTest
    @CsvSource({"port=0,port '0' is not a number from 1 to 65535",
            "method=direct,method 'direct' is not one of: dr",
            "scheduler=rrr,scheduler 'rrr' is not one of", "check=http,check 'http' is not tcp",
            "servers=10.0.0.2,it needs a port", "servers=10.0.0.300:80,'10.0.0.300' of",
            "fwmark=3,fwmark replaces ip", "quorum=0,quorum '0' is not a number",
            "sorry_server=here,'here' is not a server"})
    void refusesInvalidParameters(String parameter, String why) {
        var ended = agent("validate-all", parameter);

        assertThat(ended.status()).isEqualTo(6);
        assertThat(ended.text()).contains(why);
    }

    @Test
    void isNotInstalledWithoutIpvsadm() {
        assertThat(agent("start", "ipvsadm=/no/such").status()).isEqualTo(5);
        assertThat(agent("monitor", "ipvsadm=/no/such").status()).isEqualTo(7);
    }

    @Test
    void followsHealthAttributesWithQuorumHysteresis() throws IOException {
        var attributes = node.fakeAttributes();
        var told = node.state().resolve("told");
        var limited = TWO + " -x 9 -y 5";
        Files.writeString(attributes.resolve("a"), "1");
        Files.writeString(attributes.resolve("b"), "1");
        agent("start", "check=none", "attributes=127.0.0.1:8001=a 127.0.0.1:8002=b", "quorum=3",
                "hysteresis=1",
                "thresholds=127.0.0.1:8002=9,5", "quorum_up=echo up >>" + told,
                "quorum_down=echo down >>" + told);
        awaitTable(SERVICE, ONE, limited);

        Files.writeString(attributes.resolve("a"), "0");
        awaitTable(SERVICE, limited);
        Files.writeString(attributes.resolve("b"), "0");
        awaitTable(SERVICE);
        Files.writeString(attributes.resolve("b"), "1");
        awaitTable(SERVICE, limited);

        await().untilAsserted(() -> assertThat(told).hasContent("up\ndown"));
    }
}
