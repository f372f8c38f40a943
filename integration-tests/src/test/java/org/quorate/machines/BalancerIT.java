package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.Poller;

/**
 * Runs the example {@code lvs-pair}. The two directors are virtual machines, whose kernels have IPVS. The two
 * web servers are on nodes that only vote.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("alone")
@Tag("release")
class BalancerIT {

    private static final String ADDRESS = "10.77.0.100";
    private static final Duration BEARABLE = Duration.ofSeconds(30);

    private final Map<String, LabProcess> servers = new HashMap<>();
    private ClusterUnderTest test;
    private Poller poller;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.setUp(LabPlan.of("n1", "n2", "s1", "s2").withMachines("n1", "n2"),
                List.of("s1", "s2"));
        test.mend();
        var voter = test.node("s1");
        for (var name : List.of("s1", "s2")) {
            var prepared = test.node(name).exec("sh", "-c", "sysctl -qw net.ipv4.conf.all.arp_ignore=1 "
                    + "net.ipv4.conf.all.arp_announce=2 && ip addr add " + ADDRESS + "/32 dev lo");
            assertThat(prepared.succeeded()).as(prepared.text()).isTrue();
            serve(name);
        }
        var file = voter.disk().resolve("lvs-pair.crm");
        Files.copy(ClusterUnderTest.HOME.resolve("config-examples/lvs-pair/lvs-pair.crm"),
                voter.seenFromHere(file));
        test.crm(voter, "configure", "load", "update", file.toString());
        poller = test.lab().poll(ADDRESS, 80);
    }

    @AfterAll
    void end() {
        test.close();
    }

    private void serve(String name) throws IOException {
        servers.put(name, test.node(name).start(LabCommand.of(
                ClusterUnderTest.HOME.resolve("config-examples/web-vip/web-server").toString(), "0.0.0.0",
                "80")));
    }

    @BeforeEach
    void bothServe() {
        test.mend();
        awaitServers(Set.of("s1", "s2"));
    }

    /** Waits until exactly these servers have answered the client for a while. */
    private void awaitServers(Set<String> names) {
        test.await("the client is served by " + names, BEARABLE, () -> {
            var answers = poller.since(System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(500));
            var said = new TreeSet<String>();
            answers.stream().filter(Poller.Answer::ok).forEach(answer -> said.add(answer.text()));
            return said.equals(new TreeSet<>(names));
        });
    }

    @Test
    void aServerThatDiedGetsNoClients() throws IOException {
        Objects.requireNonNull(servers.get("s1")).signal("KILL");

        awaitServers(Set.of("s2"));
        serve("s1");

        awaitServers(Set.of("s1", "s2"));
    }

    @Test
    void theOtherDirectorTakesOver() throws IOException {
        var before = test.active("vip");
        var other = test.node(before.name().equals("n1") ? "n2" : "n1");
        test.await("the other director knows connections", BEARABLE,
                () -> other.exec("head", "-n", "3", "/proc/net/ip_vs_conn_sync").text().contains("SYNC"));

        before.kill9();

        test.awaitView("the address is on the other director", BEARABLE,
                view -> view.places().containsKey("vip") && !before.name().equals(view.places().get("vip")));
        awaitServers(Set.of("s1", "s2"));
    }
}
