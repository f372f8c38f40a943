package org.quorate.clients;

import java.util.function.Function;
import java.nio.file.Files;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;

/**
 * {@code ./verify --clients}: Debian's pcs, crmsh, fence_scsi, Puppet, Ansible and ha_cluster_exporter
 * with Quorate's commands.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ToolsTrial {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private ClusterUnderTest test;
    private LabNode node;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1", "n2", "n3"), List.of(), PowerSwitch::install);
        node = test.node("n1");
        must("sh", "-c", BundledScript.of(ToolsTrial.class, "without-pacemaker.sh"), "sh",
                ClusterUnderTest.HOME.toString());
    }

    @AfterAll
    void end() {
        test.close();
    }

    private String must(String... words) throws IOException {
        var output = node.exec(List.of(words), LIMIT);
        assertThat(output.exit()).as("%s: %s", List.of(words), output.text()).isZero();
        return output.text();
    }

    @Test
    @Order(1)
    void pcsDoesItsDailyWork() throws IOException {
        runLines("pcs.txt", line -> List.of(("pcs " + line).split(" ", -1)));
    }

    @Test
    @Order(2)
    void sapHanaCheckmkAndSaltGetWhatTheyRead() throws IOException {
        runLines("calls.txt", line -> List.of("sh", "-c", line));
    }

    private void runLines(String file, Function<String, List<String>> words) throws IOException {
        var wrong = new ArrayList<String>();
        for (var line : BundledScript.of(ToolsTrial.class, file).lines().skip(1).toList()) {
            var parts = line.split(" [=!]> ", 2);
            var output = node.exec(words.apply(parts[0]), LIMIT);
            if (output.succeeded() == line.contains(" !> ")
                    || (parts.length > 1 && !Pattern.compile(parts[1]).matcher(output.text()).find())) {
                wrong.add(line + "\n" + output.text());
            }
        }

        assertThat(wrong).isEmpty();
    }

    @Test
    @Order(2)
    void crmshChangesNodesAndResources() throws IOException {
        must("/usr/sbin/crm", "configure", "primitive", "own", "ocf:heartbeat:Dummy", "op", "monitor",
                "interval=1s");
        must("/usr/sbin/crm", "node", "standby", "n2");
        assertThat(must("crm_mon", "-1")).contains("Node n2: standby");
        must("/usr/sbin/crm", "node", "online", "n2");
        assertThat(must("/usr/sbin/crm", "status")).contains("Online: [ n1 n2 n3 ]");
        must("/usr/sbin/crm", "resource", "move", "own", "n1");
        must("crm_resource", "--wait");
        assertThat(must("/usr/sbin/crm", "resource", "locate", "own")).contains("running on: n1");
        assertThat(must("/usr/sbin/crm", "ra", "info", "ocf:heartbeat:Dummy")).contains("fake");
        assertThat(must("/usr/sbin/crm", "configure", "show")).contains("primitive own", "cli-prefer-own");
    }

    @Test
    @Order(3)
    void fenceScsiFindsAKeyForEachNode() throws IOException {
        var keys = must("python3", "-c", """
                import runpy
                key = runpy.run_path('/usr/sbin/fence_scsi')['generate_key']
                for node in 'n1', 'n2', 'n3':
                    print(key({'--key-value': 'id', '--plug': node, '--power-timeout': '20',
                               '--corosync-cmap-path': '/usr/sbin/corosync-cmapctl'}))""");

        assertThat(keys.lines()).hasSize(3).doesNotHaveDuplicates()
                .allMatch(key -> key.matches("\\p{XDigit}{5,16}"));
    }

    @Test
    @Order(4)
    void ansibleFindsTheClusterOnlineAndCleansUp() throws IOException {
        assertThat(ansible("state=online")).contains("SUCCESS", "\"out\": \"online\"");
        assertThat(ansible("state=cleanup")).contains("CHANGED");
    }

    private String ansible(String arguments) throws IOException {
        return must("env", "HOME=/run", "LC_ALL=C.UTF-8", "ansible", "localhost", "--connection=local",
                "--module-name=community.general.pacemaker_cluster", "--args=" + arguments);
    }

    /** The order is applied again with crmsh too: both turn its score INFINITY into a kind. */
    @Test
    @Order(5)
    void puppetCreatesEveryTypeAndThenFindsIt() throws IOException {
        Files.writeString(node.seenFromHere(node.disk().resolve("cluster.pp")),
                BundledScript.of(ToolsTrial.class, "cluster.pp"));
        var apply = List.of("sh", "-c", BundledScript.of(ToolsTrial.class, "puppet.sh"), "sh",
                ClusterUnderTest.HOME.toString(), node.disk().resolve("cluster.pp").toString())
                .toArray(String[]::new);

        assertThat(must(apply)).doesNotContain("Error");

        assertThat(test.crm(node, "configure", "show").text()).contains("group pg pa pb", "clone pd-clone pd",
                "location pl", "colocation pco", "order po", "primitive pe", "migration-threshold=7");
        assertThat(must(apply).lines().filter(line -> line.contains("/Stage[") && !line.contains("[staged]")))
                .singleElement().asString().contains("Cs_order[po]/score");
    }

    @Test
    @Order(6)
    void theExporterTellsTheTruthHealthyAndBroken() throws IOException {
        test.crm(node, "-w", "configure", "primitive", "seen", "ocf:quorate:Dummy", "params",
                "state=/run/seen", "op",
                "monitor", "interval=1s");
        test.crm(node, "-w", "configure", "location", "seen-here", "seen", "inf:", "n1");
        node.start(LabCommand.of("ha_cluster_exporter"));
        var running = "pacemaker_resources\\{.*node=\"n1\",resource=\"seen\","
                + "role=\"started\",status=\"active\"} 1";
        awaitMetrics(running, "scrape_success\\{collector=\"pacemaker\"} 1",
                "scrape_success\\{collector=\"corosync\"} 1", "corosync_quorate 1", "type=\"total_votes\"} 3",
                "node=\"n2\",status=\"expected_up\",type=\"member\"} 1");

        // Nagios' check_crm parses these lines. Debian does not have it.
        assertThat(must("env", "TZ=UTC", "crm_mon", "-1", "-r", "-f")).contains("Last updated: ", "3 nodes "
                + "configured",
                " resource instances configured", "Clone Set: s-clone [s] (promotable):")
                .containsPattern("Current DC: n\\d .* partition with quorum")
                .doesNotContain("fail-count=", "Failed Resource Actions:");

        must("rm", "/run/seen");
        awaitMetrics("pacemaker_fail_count\\{node=\"n1\",resource=\"seen\"} 1", running);
        assertThat(must("crm_mon", "-1", "-r", "-f")).contains("fail-count=1", "Failed Resource Actions:",
                "seen 1s-interval monitor on n1 returned 'not running'");

        test.node("n2").kill9();
        test.node("n3").kill9();
        awaitMetrics("corosync_quorate 0", "resource=\"seen\",role=\"stopped\",status=\"active\"} 0",
                "node=\"n2\",status=\"online\",type=\"member\"} 0");
        assertThat(must("crm_mon", "-1")).contains("WITHOUT quorum");
    }

    private void awaitMetrics(String... patterns) {
        Awaitility.await().atMost(ClusterUnderTest.RECOVERY).pollInterval(Duration.ofMillis(300))
                .untilAsserted(() -> {
                    var metrics = must("python3", "-c", "import urllib.request as u; "
                            + "print(u.build_opener(u.ProxyHandler({}))"
                            + ".open('http://127.0.0.1:9664/metrics').read().decode())");
                    assertThat(patterns)
                            .allMatch(pattern -> Pattern.compile(pattern).matcher(metrics).find());
                });
    }
}
