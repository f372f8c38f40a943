package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cluster.SecondNetwork.FIRST;
import static org.quorate.cluster.SecondNetwork.SECOND;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.membership.Link;
import org.quorate.status.Assessment;
import org.quorate.status.ClusterStatus;

/** Three nodes with two links. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
class LinksIT {

    private ClusterUnderTest test;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.setUp(List.of("n1", "n2", "n3"), List.of());
        for (var node : test.lab().nodes()) {
            var settings = node.seenFromHere(test.cluster().folder(node).resolve("quorated.conf"));
            Files.writeString(settings, SecondNetwork.addedTo(Files.readString(settings)));
            test.cluster().addSetting(node, "metrics = 127.0.0.1:7485");
        }
        test.prepareWith(SecondNetwork::plug);
        test.begin();
        test.crm(test.node("n1"), "configure", "primitive", "vip", "ocf:quorate:IPaddr", "params",
                "ip=" + FIRST + "100", "op", "monitor", "interval=1s");
    }

    @AfterAll
    void end() {
        test.close();
    }

    @BeforeEach
    void mend() throws IOException {
        for (var node : test.cluster().up()) {
            must(node, "nft flush ruleset");
        }
        test.mend();
        for (var node : test.lab().nodes()) {
            awaitAllLinks(node);
        }
    }

    @Test
    void theClusterGoesOnAndFailsOverWithoutItsFirstNetwork() throws IOException {
        var owner = test.active("vip");
        var other = test.another(owner);

        dropEverywhere("ip daddr " + FIRST + "0/24");

        awaitProblem(other, "link 0 from " + other.name() + " to " + owner.name());
        test.crm(other, "node", "attribute", other.name(), "set", "rack", "r2");
        assertThat(test.active("vip")).isEqualTo(owner);
        assertThat(metrics(other)).contains("quorate_health 1", "ha_cluster_corosync_ring_errors 1")
                .containsPattern("rings.*number=.0.*} 0").containsPattern("rings.*number=.1.*} 1");
        test.powerOff(owner);
        test.awaitView("another node has the address", ClusterUnderTest.RECOVERY,
                view -> !view.places().getOrDefault("vip", owner.name()).equals(owner.name()));
    }

    @Test
    void theLogGoesAroundANetworkThatDropsLargePackets() throws IOException {
        var node = test.node("n1");

        dropEverywhere("ip daddr " + FIRST + "0/24 meta length gt 1400");

        awaitProblem(node, "link 0 from n1 to n2 (" + FIRST + "2) carries heartbeats but not the log");
        test.crm(node, "node", "attribute", "n1", "set", "notes", "x".repeat(2000));
    }

    @ParameterizedTest
    @ValueSource(strings = {FIRST, SECOND})
    void aNodeStartsWithoutOneOfItsAddressesAndUsesItWhenItComes(String network) throws IOException {
        var node = test.node("n3");
        test.powerOff(node);
        node.revive();
        SecondNetwork.plug(node);
        must(node, "ip address delete " + network + "3/24 dev eth0");

        test.cluster().startDaemon(node);

        test.await("n3 joins", ClusterUnderTest.START,
                () -> status(node).filter(status -> status.quorum().isQuorate()).isPresent());
        must(node, "ip address add " + network + "3/24 dev eth0");
        awaitAllLinks(test.node("n1"));
    }

    @Test
    void noViewSaysThatAllIsWellWhileTheLogsPortIsClosed() throws IOException {
        var owner = test.active("vip");
        var other = test.another(owner);

        dropEverywhere("tcp dport 7480");
        awaitProblem(other, "knows no DC");
        test.powerOff(owner);
        awaitProblem(other, "node " + owner.name() + " is not heard, and its resources may be down");

        assertThat(test.cluster().crm(other, "status", "nagios").text()).startsWith("QUORATE CRITICAL")
                .contains("2 of 3 nodes online, 0 of 1 resources active");
        assertThat(test.cluster().crm(other, "status", "simple").text()).startsWith("CLUSTER WARN");
        assertThat(test.cluster().crm(other, "cluster", "health").text()).contains("NOT healthy");
        assertThat(metrics(other)).contains("quorate_health 2");
    }

    private void dropEverywhere(String packets) throws IOException {
        for (var node : test.lab().nodes()) {
            must(node, "nft 'add table ip wall; add chain ip wall in { type filter hook input priority 0; }; "
                    + "add rule ip wall in " + packets + " drop'");
        }
    }

    private Optional<ClusterStatus> status(LabNode node) {
        return test.cluster().status(node).map(reply -> reply.as(ClusterStatus.class));
    }

    private void awaitAllLinks(LabNode node) {
        test.await("all passes on each link of " + node.name(), ClusterUnderTest.START,
                () -> status(node).filter(status -> status.transition().isSettled()).stream()
                        .flatMap(status -> status.touch().links().stream())
                        .filter(link -> link.isHeard() && link.log() == Link.Passage.PASSES).count() == 4);
    }

    private void awaitProblem(LabNode node, String words) {
        test.await(node.name() + " says: " + words, ClusterUnderTest.RECOVERY,
                () -> status(node).stream().flatMap(status -> Assessment.of(status).reasons().stream())
                        .anyMatch(problem -> problem.contains(words)));
    }

    private static String metrics(LabNode node) throws IOException {
        return must(node, "curl --silent --fail --noproxy '*' http://127.0.0.1:7485/metrics");
    }

    private static String must(LabNode node, String command) throws IOException {
        var output = node.exec("sh", "-c", command);
        assertThat(output.exit()).as("%s: %s", command, output.text()).isZero();
        return output.text();
    }
}
