package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.demo.WebVip;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Poller;

/** Two machines: first an address with a gateway, then data without and with a fence device. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PairIT {

    private static final Duration RECOVERY = ClusterUnderTest.RECOVERY;
    private static final String ADDRESS = "10.77.0.100";

    private ClusterUnderTest test;
    private PowerSwitch power;
    private Poller poller;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1", "n2"), List.of(), PowerSwitch::install);
        power = new PowerSwitch(test.lab());
        poller = test.lab().poll(ADDRESS, 80);
        var node = test.node("n1");
        var file = WebVip.ofPair(ClusterUnderTest.HOME, test.lab()).writeTo(node);
        assertThat(test.crm(node, "-w", "configure", "load", "update", file.toString()).text())
                .contains("two machines: if one falls silent, the other serves service at "
                        + "once")
                .doesNotContain("warning");
    }

    @AfterAll
    void end() {
        power.close();
        test.close();
    }

    @BeforeEach
    void mend() {
        test.mend();
        test.await("both vote, and one has the address", RECOVERY,
                () -> !test.status().field("quorum").has("awaited")
                        && !test.status().field("quorum").flag("settling", false)
                        && hasAddress(test.node("n1")) != hasAddress(test.node("n2")));
        power.forget();
    }

    @Test
    @Order(1)
    void theSurvivorServesTheAddressAlsoAfterAReboot() throws IOException {
        var dead = test.active("vip");
        var survivor = test.another(dead);

        dead.kill9();
        awaitServedBy(survivor);
        // The server answers a moment before its start has ended.
        awaitInStatus(survivor, "serves vip, web without a majority");

        survivor.kill9();
        survivor.revive();
        test.startDaemon(survivor);
        awaitServedBy(survivor);
        var server = test.webServerPid(survivor);

        mend();
        assertThat(test.active("vip")).isEqualTo(survivor);
        assertThat(test.webServerPid(survivor)).isEqualTo(server);
    }

    @Test
    @Order(2)
    void aNodeThatHearsNeitherPeerNorGatewayGivesUp() throws IOException {
        var cut = test.active("vip");

        cut.cutLink();
        awaitServedBy(test.another(cut));
        test.await("the node that is cut off has let go", RECOVERY, () -> !hasAddress(cut));
        var server = test.webServerPid(test.another(cut));
        cut.healLink();

        awaitMerge();
        assertThat(test.active("vip")).isNotEqualTo(cut);
        assertThat(test.webServerPid(test.another(cut))).isEqualTo(server);
        assertThat(test.crm(cut, "status").text())
                .containsPattern("Last failover: .* " + cut.name() + " was lost");
    }

    @Test
    @Order(3)
    void afterAPartitionOneOfTwoOwnersRemains() throws IOException {
        var owner = test.active("vip");
        var other = test.another(owner);
        var server = test.webServerPid(owner);

        owner.cutTowards(other);
        test.await("both have the address", RECOVERY, () -> hasAddress(owner) && hasAddress(other));
        owner.healTowards(other);

        awaitMerge();
        awaitServedBy(owner);
        assertThat(test.webServerPid(owner)).isEqualTo(server);
    }

    @Test
    @Order(4)
    void dataFollowsACleanStopWithoutADevice() throws IOException {
        assertThat(
                test.crm(test.another(), "-w", "configure", "primitive", "data", "ocf:quorate:Dummy").text())
                .contains("data will not fail over", "arbiter", "exclusivity=at-least-one");
        var leaving = test.active("data");
        var staying = test.another(leaving);

        test.crm(leaving, "cluster", "stop");

        awaitAloneWithData(staying);
        test.crm(staying, "configure", "rsc_defaults", "grace=1s");
    }

    @Test
    @Order(5)
    void withoutADeviceTheOperatorsWordMovesData() throws IOException {
        var dead = test.active("data");
        var survivor = test.another(dead);
        assertThat(test.cluster().crm(survivor, "cluster", "force-quorum", "test").text())
                .contains("hears a majority");

        dead.kill9();
        test.await("the quorum can be forced", RECOVERY,
                () -> test.cluster().crm(survivor, "cluster", "force-quorum").text()
                        .contains("must be powered off"));
        awaitInStatus(survivor, "crm cluster force-quorum");
        assertThat(test.log(survivor)).doesNotContain("warrant=confirmed");

        assertThat(test.crm(survivor, "cluster", "force-quorum", "test").text())
                .contains(dead.name() + " returns by itself");
        awaitAloneWithData(survivor);
    }

    @Test
    @Order(6)
    void theSurvivorShootsAndCanBeConfiguredAndRebootedAlone() throws IOException {
        assertThat(test
                .crm(test.another(), "-w", "configure", "primitive", "ipmi", "stonith:fence_lab", "params",
                        "pcmk_host_list=n1,n2")
                .text()).contains("fences it and takes over data");
        test.crm(test.another(), "configure", "property", "priority-fencing-delay=3s");
        DeviceProofs.await(test, "ipmi");
        var dead = test.active("data");
        var survivor = test.another(dead);

        dead.kill9();
        awaitAloneWithData(survivor);
        test.await("the peer is turned on again", RECOVERY, () -> power.asked().size() == 2);
        assertThat(power.asked()).containsExactly("off " + dead.name() + " " + dead.name(),
                "on " + dead.name() + " " + dead.name());

        test.crm(survivor, "configure", "property", "cluster-recheck-interval=9min");
        survivor.kill9();
        survivor.revive();
        test.startDaemon(survivor);
        // The peer is on, and its daemon is not running. The survivor cannot tell that from a cut cable.
        awaitInStatus(survivor, "may be an old copy");
        awaitServedBy(survivor);
        test.crm(survivor, "cluster", "force-quorum", "test");
        awaitAloneWithData(survivor);

        dead.kill9();
        survivor.kill9();
        survivor.revive();
        test.startDaemon(survivor);
        awaitAloneWithData(survivor);

        mend();
        assertThat(test.crm(dead, "configure", "show").text()).contains("cluster-recheck-interval=9min");
        assertThat(power.shots()).isEmpty();
    }

    @Test
    @Order(7)
    void aCutCableCostsTheIdleNodeWhichThenWaits() throws IOException {
        var owner = test.active("data");
        var idle = test.another(owner);
        long starts = starts(owner);

        owner.cutTowards(idle);
        test.await("the idle node was shot and is on again", RECOVERY,
                () -> power.asked().size() == 2 && idle.isAlive());
        awaitAloneWithData(owner);
        test.startDaemon(idle);
        test.awaitLog(idle, "this node has left or was restarted");
        owner.healTowards(idle);

        assertThat(power.shots()).extracting(PowerSwitch.Shot::node).containsExactly(idle.name());
        mend();
        assertThat(starts(owner)).isEqualTo(starts);
    }

    @Test
    @Order(8)
    void aMachineThatItsHypervisorReportsAsOffGetsNoGrace() throws IOException {
        test.crm(test.another(), "-w", "configure", "primitive", "host", "stonith:fence_xenapi", "params",
                "pcmk_host_list=n1,n2");
        test.crm(test.another(), "-w", "resource", "meta", "data", "set", "grace", "10min");
        DeviceProofs.await(test, "host");
        var dead = test.active("data");

        dead.kill9();

        awaitAloneWithData(test.another(dead));
        test.await("the peer is turned on again", RECOVERY, () -> power.asked().size() == 3);
        assertThat(power.asked()).map(request -> request.split(" ", 2)[0]).containsExactly("status", "off",
                "on");
    }

    @Test
    @Order(9)
    void twoThatWereBothForcedSaySoAndOneIsReplaced() throws IOException {
        var kept = test.node("n1");
        var other = test.node("n2");
        test.crm(kept, "configure", "property", "two-node=false");
        kept.cutTowards(other);
        other.cutTowards(kept);
        for (var node : List.of(kept, other)) {
            test.await("the quorum is forced", RECOVERY,
                    () -> test.cluster().crm(node, "cluster", "force-quorum", "test").succeeded());
        }

        kept.healTowards(other);
        other.healTowards(kept);
        for (var node : List.of(kept, other)) {
            test.await("it says so", RECOVERY,
                    () -> test.cluster().crm(node, "status").text().contains("SPLIT CLUSTER"));
        }

        test.crm(other, "cluster", "stop");
        test.replace(other);
        mend();
        assertThat(power.asked()).isEmpty();
    }

    private long starts(LabNode node) throws IOException {
        return test.log(node).lines().filter(line -> line.contains(" start_0 resource=data ")).count();
    }

    private void awaitAloneWithData(LabNode node) {
        test.await(node.name() + " is the only voter, and runs the data", RECOVERY,
                () -> test.cluster().status(node)
                        .filter(status -> status.field("quorum").has("awaited")).map(View::of)
                        .filter(view -> view.isQuorate() && view.isSettled()
                                && node.name().equals(view.places().get("data")))
                        .isPresent());
    }

    private void awaitMerge() {
        test.await("neither serves by itself", RECOVERY, () -> test.lab().nodes().stream()
                .allMatch(node -> test.cluster().status(node).map(View::of).filter(View::isQuorate)
                        .isPresent()));
        mend();
    }

    private void awaitInStatus(LabNode node, String words) {
        test.await("the status of " + node.name() + " says: " + words, RECOVERY,
                () -> test.cluster().crm(node, "status").text().contains(words));
    }

    private void awaitServedBy(LabNode node) {
        long since = System.nanoTime();
        test.await(node.name() + " answers the client", RECOVERY,
                () -> poller.since(since).stream()
                        .anyMatch(answer -> answer.ok() && answer.text().equals(node.name())));
    }

    private static boolean hasAddress(LabNode node) throws IOException {
        return node.exec("ip", "addr", "show", "dev", "eth0").text().contains(ADDRESS + "/");
    }
}
