package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The agents for routing rules and BFD neighbours. */
@Tag("clusters")
class NetworkAgentsTest {

    @AutoClose
    private Namespace node;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        node = Namespace.in(folder);
    }

    @Test
    void addsARuleOnlyOnceAndRemovesIt() {
        var rule = "rule=from 10.9.0.5 table 7";
        assertThat(node.agent("IPrule", "monitor", rule).status()).isEqualTo(7);

        assertThat(node.agent("IPrule", "start", rule)).isEqualTo(new Namespace.Ended(0, ""));
        node.agent("IPrule", "start", rule);

        assertThat(node.run("ip rule").text()).containsOnlyOnce("from 10.9.0.5 lookup 7");
        assertThat(node.agent("IPrule", "monitor", rule).status()).isZero();
        assertThat(node.agent("IPrule", "stop", rule).status()).isZero();
        assertThat(node.run("ip rule").text()).doesNotContain("10.9.0.5");
        assertThat(node.agent("IPrule", "validate-all", "rule=form here").status()).isEqualTo(6);
    }

    @Test
    void aRouteWaitsForItsInterfaceAndComesBackWithIt() {
        var route = "route=10.90.0.0/16 via 10.9.1.254 dev lan metric 5 proto static";
        var recurring = "CRM_meta_interval=2000";
        var makeInterface = "ip link add lan type veth peer name far && ip link set far up"
                + " && ip link set lan up && ip address add 10.9.1.1/24 dev lan";
        assertThat(node.agent("IProute", "monitor", route).status()).isEqualTo(7);
        assertThat(node.agent("IProute", "start", route).status()).isZero();
        assertThat(node.agent("IProute", "monitor", route, recurring).status()).isEqualTo(190);

        node.run(makeInterface);
        assertThat(node.agent("IProute", "monitor", route, recurring)).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(node.run("ip route").text()).containsOnlyOnce("10.90.0.0/16 via 10.9.1.254");
        assertThat(node.agent("IProute", "stop", route).status()).isZero();
        assertThat(node.run("ip route").text()).doesNotContain("10.90.0.0");

        node.agent("IProute", "start", route);
        node.run("ip link delete lan");
        assertThat(node.agent("IProute", "stop", route)).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(node.agent("IProute", "monitor", route, recurring).status()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"blackhole 10.91.0.0/16 table 7", "unreachable 2001:db8::/32"})
    void aRouteCanHaveATypeAndATable(String route) {
        assertThat(node.agent("IProute", "start", "route=" + route)).isEqualTo(new Namespace.Ended(0, ""));
        assertThat(node.agent("IProute", "monitor", "route=" + route).status()).isZero();
        assertThat(node.agent("IProute", "stop", "route=" + route).status()).isZero();
        assertThat(node.agent("IProute", "monitor", "route=" + route).status()).isEqualTo(7);
        assertThat(node.agent("IProute", "validate-all", "route=nowhere").status()).isEqualTo(6);
    }

    @Test
    void anAttributeFollowsTheSessionWithANeighbour() throws IOException {
        var attribute = node.fakeAttributes().resolve("uplink");
        Files.writeString(node.state().resolve("peer.conf"),
                "router id 10.7.0.2; protocol device {} protocol bfd { neighbor 10.7.0.1; }\n");
        var peer = node.run(
                "cd " + node.state() + "; unshare -n timeout 90 /usr/sbin/bird -f -c peer.conf -s peer.ctl"
                        + " >/dev/null 2>&1 & echo $!")
                .text().strip();
        try {
            await().until(() -> Files.exists(node.state().resolve("peer.ctl")));
            assertThat(node.run("ip link add va type veth peer name vb netns " + peer
                    + " && ip addr add 10.7.0.1/24 dev va && ip link set va up && nsenter -n -t " + peer
                    + " sh -c 'ip addr add 10.7.0.2/24 dev vb && ip link set vb up'").text()).isEmpty();
            assertThat(bfd("start")).isEqualTo(new Namespace.Ended(0, ""));
            awaitValue(attribute, "1");

            node.run("kill " + peer);

            awaitValue(attribute, "0");
        } finally {
            node.run("kill " + peer);
            bfd("stop");
        }
        assertThat(attribute).doesNotExist();
    }

    private Namespace.Ended bfd(String action) {
        return node.agent("Bfd", action, "neighbors=uplink=10.7.0.2", "CRM_meta_interval=500");
    }

    private void awaitValue(Path attribute, String value) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(bfd("monitor")).isEqualTo(new Namespace.Ended(0, ""));
            assertThat(attribute).hasContent(value);
        });
    }
}
