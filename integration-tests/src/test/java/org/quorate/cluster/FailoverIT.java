package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.demo.WebVip;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.crmsh.lab.Poller;

/** Tests failover of the example web-vip on three nodes, with a client that sends a request every 10 ms. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("alone")
class FailoverIT {

    /** A generous limit: these tests check behaviour, not speed. */
    private static final Duration OUTAGE_LIMIT = Duration.ofSeconds(15);

    private ClusterUnderTest test;
    private Poller poller;
    private WebVip service;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.ofThree();
        poller = test.lab().poll("10.77.0.100", 80);
        service = test.loadWebVip(poller);
    }

    @AfterAll
    void end() {
        test.close();
    }

    @BeforeEach
    void mend() {
        test.mend();
        test.await("the client is served", OUTAGE_LIMIT,
                () -> poller.last().filter(Poller.Answer::ok).isPresent());
    }

    @Test
    @Tag("first")
    void theServiceFailsOverWhenAFollowerDies() throws IOException {
        test.awaitDcAwayFrom("web");
        var victim = test.active("web");

        kill(victim);

        assertThat(test.active("vip")).isEqualTo(test.active("web")).isNotEqualTo(victim);
    }

    /**
     * Leadership normally moves to a node without services. Here every node has one, so the leader stays, and
     * the example is moved to it.
     */
    @Test
    void theServiceFailsOverWhenTheLeaderDies() throws IOException {
        for (var node : test.lab().nodes()) {
            test.crm(node, "configure", "primitive", "busy-" + node.name(), "ocf:quorate:Dummy");
            test.crm(node, "configure", "location", "only-" + node.name(), "busy-" + node.name(), "rule",
                    "-inf:",
                    "#uname", "ne", node.name());
        }
        test.awaitSettled();
        var victim = test.leader();
        if (!test.active("web").equals(victim)) {
            test.crm(victim, "resource", "move", "service", victim.name());
            test.awaitView("the service is at " + victim.name(), OUTAGE_LIMIT,
                    view -> victim.name().equals(view.places().get("web")) && view.isSettled());
        }
        assertThat(test.leader()).isEqualTo(victim);

        kill(victim);

        assertThat(test.leader()).isNotEqualTo(victim);
        test.mend();
        for (var node : test.lab().nodes()) {
            test.crm(node, "resource", "stop", "busy-" + node.name());
        }
        test.awaitSettled();
        for (var node : test.lab().nodes()) {
            test.crm(node, "configure", "delete", "busy-" + node.name());
        }
    }

    private void kill(LabNode victim) throws IOException {
        var killed = System.nanoTime();
        victim.kill9();
        test.await("another node answers", OUTAGE_LIMIT,
                () -> poller.firstFromAnother(victim, killed).isPresent());
        test.awaitSettled();
        var server = test.active("web");
        assertThat(server).isNotEqualTo(victim);

        var revived = System.nanoTime();
        test.mend();
        assertThat(test.active("web")).as("the service stays when the node comes back").isEqualTo(server);
        assertThat(poller.firstFromAnother(server, revived)).isEmpty();
    }

    @Test
    void standbyMovesTheServiceAndOnlineDoesNotMoveItBack() throws IOException {
        var before = test.active("web");
        var begun = System.nanoTime();

        test.crm(test.another(before), "node", "standby", before.name());

        test.await("another node answers", OUTAGE_LIMIT,
                () -> poller.firstFromAnother(before, begun).isPresent());
        test.awaitSettled();
        var after = test.active("web");
        test.crm(after, "node", "online", before.name());
        test.awaitSettled();
        assertThat(test.active("web")).isEqualTo(after).isNotEqualTo(before);
    }

    /** A node that the leader cannot reach gets no entries, although it is not lost. */
    @Test
    void leadershipLeavesANodeThatCannotReachAnother() throws IOException {
        var server = test.active("web");
        var pid = test.webServerPid(server);
        var leader = test.leader();
        var other = leader.equals(server) ? test.another(leader) : server;
        var third = test.another(leader, other);
        var begun = System.nanoTime();
        leader.cutTowards(other);
        other.cutTowards(leader);
        try {
            test.await(third.name() + " leads, as all see it", OUTAGE_LIMIT,
                    () -> test.lab().nodes().stream().allMatch(node -> sees(node, third)));
        } finally {
            leader.healTowards(other);
            other.healTowards(leader);
        }
        assertThat(test.active("web")).isEqualTo(server);
        assertThat(test.webServerPid(server)).isEqualTo(pid);
        // The cut is also applied on the server's node, which may drop a request or two.
        assertThat(ClusterUnderTest.silence(poller, begun)).isLessThan(Duration.ofMillis(500));
    }

    private boolean sees(LabNode node, LabNode leader) {
        return test.cluster().status(node).map(View::of).filter(
                view -> view.dc().equals(leader.name()) && view.members() == test.lab().nodes().size())
                .isPresent();
    }

    @Test
    void moveEndsAndLeavesNoConstraintBehind() throws IOException {
        var before = test.active("web");
        var target = test.another(before);
        var configured = test.crm(target, "configure", "show").text();

        test.crm(before, "resource", "move", "service", target.name());

        test.awaitView("the service is at " + target.name(), OUTAGE_LIMIT,
                view -> target.name().equals(view.places().get("web")) && view.isSettled());
        assertThat(test.crm(target, "configure", "show").text()).isEqualTo(configured);
    }

    @Test
    void aKilledWebServerIsStartedAgainInItsPlace() throws IOException {
        var server = test.active("web");
        var pid = test.webServerPid(server);
        var killed = System.nanoTime();

        assertThat(server.exec("sh", "-c", "kill -9 " + pid).succeeded()).isTrue();

        test.await("the client has noticed", OUTAGE_LIMIT,
                () -> poller.since(killed).stream().anyMatch(answer -> !answer.ok()));
        var noticed = System.nanoTime();
        test.await("the server answers again", OUTAGE_LIMIT,
                () -> poller.firstGoodSince(noticed).isPresent());
        test.awaitSettled();
        assertThat(test.active("web")).isEqualTo(server);
        assertThat(test.webServerPid(server)).isNotEqualTo(pid);
        assertThat(test.resource("web").list("failed", each -> each)).isNotEmpty();
        test.crm(server, "resource", "cleanup", "web");
        test.awaitSettled();
        assertThat(test.resource("web").list("failed", each -> each)).isEmpty();
    }

    /**
     * Uses the clock that all namespaces share. The address must be gone before it can have appeared
     * elsewhere.
     */
    @Test
    void theAddressIsGoneFromAnIsolatedNodeBeforeItAppearsElsewhere() throws IOException {
        var isolated = test.active("vip");
        for (var node : test.lab().nodes()) {
            AddressWatch.start(node, service.address());
        }
        test.await("the watchers have looked", OUTAGE_LIMIT,
                () -> AddressWatch.read(isolated).isPresent("first"));
        var cut = System.nanoTime();

        isolated.cutLink();

        test.await("another node answers", OUTAGE_LIMIT,
                () -> poller.firstFromAnother(isolated, cut).isPresent());
        var survivor = test.another(isolated);
        test.await("the address was seen elsewhere", OUTAGE_LIMIT, () -> test.lab().nodes().stream()
                .filter(node -> !node.equals(isolated))
                .anyMatch(node -> AddressWatch.read(node).isPresent("appears")));
        var appears = test.lab().nodes().stream().filter(node -> !node.equals(isolated))
                .flatMapToLong(node -> AddressWatch.read(node).times("appears")).min().orElseThrow();
        test.await("the isolated node has noticed", OUTAGE_LIMIT,
                () -> AddressWatch.read(isolated).isPresent("gone"));
        var gone = AddressWatch.read(isolated).times("gone").max().orElseThrow();
        assertThat(gone).as("the address gone at %s, in µs", isolated.name()).isLessThan(appears);

        isolated.healLink();
        test.mend();
        assertThat(test.active("vip")).isNotEqualTo(isolated);
        assertThat(survivor.isAlive()).isTrue();
    }

    @Test
    void aBlackoutPausesTheServiceAndTheSameProcessServesAfterwards() throws IOException {
        assumeTrue(test.lab() instanceof NamespaceLab lab && lab.hasCgroups(), "needs root and cgroup v2");
        var server = test.active("web");
        var pid = test.webServerPid(server);

        for (var node : test.lab().nodes()) {
            node.cutLink();
        }
        test.await("the address is gone", OUTAGE_LIMIT,
                () -> !server.exec("ip", "-o", "address").text().contains(service.address()));
        for (var node : test.lab().nodes()) {
            node.healLink();
        }

        var healed = System.nanoTime();
        test.await("the client is served", OUTAGE_LIMIT, () -> poller.firstGoodSince(healed).isPresent());
        test.awaitSettled();
        assertThat(test.active("web")).isEqualTo(server);
        assertThat(test.webServerPid(server)).isEqualTo(pid);
    }

    /**
     * Every example needs a test (such as DatabaseIT or CheckIT). Add a new one to a test and to this list.
     */
    @Test
    void everyExampleIsRunByATest() throws IOException {
        try (var folders = Files.list(Path.of("../config-examples"))) {
            assertThat(folders.filter(Files::isDirectory).map(folder -> folder.getFileName().toString()))
                    .containsExactlyInAnyOrder("web-vip", "mysql-drbd", "checked-web",
                            "crossed-addresses", "haresources", "mysql-azure-endpoint",
                            "mysql-azure-balancer", "alibaba-vpc", "haproxy", "two-routers",
                            "lvs-pair", "mysql-replication", "pair-gateway", "mysql-drbd-pair",
                            "postgresql-paf", "monitoring", "cloud-fencing", "mysql-drbd-azure",
                            "systemd-web", "postgresql", "mariadb", "redis", "galera", "nfs-drbd");
        }
        assertThat(service.configuration()).contains("group service vip web");
    }
}
