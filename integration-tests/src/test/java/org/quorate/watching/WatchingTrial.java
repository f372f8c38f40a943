package org.quorate.watching;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;

/** Runs Prometheus, a flood and large scrapes on a cluster, and writes the figures to target/watching. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class WatchingTrial {

    @Test
    void prometheusFiresTheShippedRules() throws IOException {
        try (var cluster = WatchedCluster.start()) {
            var test = cluster.test();
            var client = test.lab().client();
            var lint = client.exec("sh", "-c",
                    "curl -s --noproxy '*' http://10.77.0.1:7485/metrics | promtool check metrics");
            assertThat(lint.text()).isEmpty();
            assertThat(lint.exit()).isZero();
            var example = ClusterUnderTest.HOME.resolve("config-examples/monitoring");
            client.exec("sh", "-c", "cp \"$0\"/*.yml /run && echo 'global: {scrape_interval: 1s, "
                    + "evaluation_interval: 1s}' >>/run/prometheus.yml", example.toString());
            client.start(LabCommand.of("prometheus", "--config.file=/run/prometheus.yml",
                    "--storage.tsdb.path=/run/prometheus", "--web.listen-address=127.0.0.1:9090"));
            test.await("all nodes are scraped", ClusterUnderTest.START,
                    () -> query(client, "sum(up) == 3").contains("value"));
            assertThat(query(client, "ALERTS{alertstate='firing'}")).doesNotContain("alertname");

            cluster.crm("configure primitive ipmi stonith:fence_lab params pcmk_host_list=n1,n2,n3");
            cluster.crm("-w configure primitive data ocf:quorate:Dummy meta isolation=fence");
            cluster.crm("-w configure colocation together inf: data service");
            cluster.crm("resource failcount web set " + test.active("web").name() + " 1");
            awaitFiring(test, "ResourceFailed");
            cluster.noteAlerts();
            cluster.power().breakDown();
            test.active("web").kill9();
            awaitFiring(test, "DaemonDown", "NodeOffline", "FencingFails", "ServiceDown");
            cluster.awaitAlert(test.cluster().up(), "fencing 1");
            cluster.awaitAlert(test.cluster().up(), "blocked 1");
            cluster.power().repair();
            cluster.awaitAlert(test.cluster().up(), "blocked 0");
            awaitFiring(test, "Failover");
            test.mend();
            assertDashboardHasData(client, example);
            test.node("n1").kill9();
            test.node("n2").kill9();
            awaitFiring(test, "NoQuorum");
        }
    }

    private static void assertDashboardHasData(LabNode client, Path example) throws IOException {
        var queries = Pattern.compile("\"expr\": (\".*?[^\\\\]\")")
                .matcher(Files.readString(example.resolve("quorate-dashboard.json")))
                .results()
                .map(found -> JsonAt.root(Json.read(found.group(1).getBytes(StandardCharsets.UTF_8))).text())
                .toList();
        assertThat(queries).isNotEmpty();
        for (var expression : queries) {
            assertThat(query(client, expression.replace("$instance", "10.77.0.3:7485"))).as(expression)
                    .contains("\"value\"");
        }
    }

    private static String query(LabNode client, String expression) throws IOException {
        return client.exec("curl", "-s", "--noproxy", "*", "--data-urlencode", "query=" + expression,
                "http://127.0.0.1:9090/api/v1/query").text();
    }

    private static void awaitFiring(ClusterUnderTest test, String... alerts) {
        for (var alert : alerts) {
            test.await(alert + " fires", Duration.ofMinutes(2),
                    () -> query(test.lab().client(), "ALERTS{alertstate='firing'}")
                            .contains("Quorate" + alert));
        }
    }

    @Test
    void aFloodCostsNoLeaseAndLocksOutNoOperator() throws IOException {
        try (var cluster = WatchedCluster.start()) {
            var test = cluster.test();
            var node = test.node("n1");
            var token = cluster.grant("patient", "read");
            cluster.useDefaultDetection();
            long ended = test.cluster().get(node, "/v1/metrics").orElseThrow().whole("leasesEnded");
            for (var url : List.of("https://10.77.0.1:7484/v1/status", "http://10.77.0.1:7485/metrics")) {
                test.node("n3")
                        .start(LabCommand.of("curl", "-sk", "--noproxy", "*", "--parallel",
                                "--parallel-immediate", "--parallel-max", "200",
                                "-H", "Authorization: Bearer wrong", url + "?[1-9999999]"));
            }
            test.awaitLog(node, "refused a call without a valid token");

            for (int call = 0; call < 10; call++) {
                assertThat(cluster.remotely(token, node, "status").text()).contains("3 of 3 nodes");
            }
            assertThat(test.cluster().get(node, "/v1/metrics").orElseThrow().whole("leasesEnded"))
                    .isEqualTo(ended);
        }
    }

    @Test
    void aSilenceEndsAlthoughTheShellIsKilled() throws IOException {
        try (var cluster = WatchedCluster.start()) {
            var test = cluster.test();
            var node = test.active("web");
            var shell = test.lab().client()
                    .start(LabCommand.of(ClusterUnderTest.HOME.resolve("bin/crm").toString(), "--host",
                            test.another(node).address(),
                            "drill", "silence", node.name(), "--check", WatchedCluster.SERVICE, "--yes")
                            .withEnvironment(Map.of("QUORATE_TOKEN", cluster.grant("driller", "admin"))));
            test.awaitLog(test.another(node), "node " + node.name() + " is lost");
            shell.signal("KILL");

            test.await("the node is back", ClusterUnderTest.RECOVERY,
                    () -> test.cluster().status(test.another(node)).map(View::of).orElseThrow()
                            .isMember(node.name()));
        }
    }

    @Test
    void timesAScrapeOfAThousandResources() throws IOException {
        try (var cluster = WatchedCluster.start()) {
            var test = cluster.test();
            var node = test.node("n1");
            var file = node.disk().resolve("many.crm");
            Files.write(node.seenFromHere(file), IntStream.range(0, 1000)
                    .mapToObj(number -> "primitive r" + number + " ocf:quorate:Dummy op monitor interval=1h")
                    .toList());
            test.crm(node, "configure", "load", "update", file.toString());
            test.awaitView("all run", Duration.ofMinutes(5),
                    view -> view.isSettled() && view.places().size() > 1000);
            // The pause is longer than a text is kept.
            var times = test.lab().client().exec(List.of("sh", "-c", "for i in $(seq 30); do curl -s "
                    + "--noproxy '*' -o /run/scrape -w '%{time_total}\\n' http://10.77.0.1:7485/metrics; "
                    + "sleep 1.1; done"), Duration.ofMinutes(2)).text().lines()
                    .map(time -> Math.round(1000 * Double.parseDouble(time))).toList();

            assertThat(cluster.metrics(node)).contains("resource=\"r999\"");
            Files.writeString(WatchedCluster.result("scrape.txt"),
                    "scrapes of 1,000 resources, from the first (ms): " + times + "\n");
            pollsLeaveTheHeapSmall(test, node);
        }
    }

    /** Their garbage alone would fill the heap's 768 MiB. */
    private static void pollsLeaveTheHeapSmall(ClusterUnderTest test, LabNode node) throws IOException {
        for (int poll = 0; poll < 1000; poll++) {
            assertThat(test.cluster().status(node)).isPresent();
        }
        var peak = Files.readAllLines(Path.of("/proc/" + test.cluster().daemon(node).pid() + "/status"))
                .stream()
                .filter(line -> line.startsWith("VmHWM:")).findFirst().orElseThrow();
        assertThat(Long.parseLong(peak.replaceAll("\\D", "")) / 1024).as("the most memory, in MiB")
                .isBetween(50L, 512L);
    }
}
