package org.quorate.watching;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.ExampleTexts;
import org.quorate.crmsh.lab.Output;

/** Sets each drill beside its forecast, on the examples that serve a web client on three nodes. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DrillsTrial {

    private static final int RUNS = 5;
    private static final String DEVICES = """
            primitive ipmi stonith:fence_lab params pcmk_host_list=n1,n2,n3
            primitive pdu stonith:fence_lab params pcmk_host_list=n1,n2,n3
            fencing_topology n1: ipmi,pdu n2: ipmi,pdu n3: ipmi,pdu
            """;

    /**
     * The resources that a client needs, and how it asks them.
     *
     * @param homes the nodes that resources return to some time after a drill
     */
    private record Entrance(String server, String address, String url, Map<String, String> homes) {

        Entrance(String server, String address) {
            this(server, address, WatchedCluster.SERVICE, Map.of());
        }
    }

    private static final Entrance WEB = new Entrance("web", "vip");

    @Test
    void webVip() throws IOException {
        measure("web-vip", ExampleTexts.of("web-vip", Map.of()), WEB);
    }

    @Test
    void checkedWeb() throws IOException {
        measure("checked-web", ExampleTexts.of("checked-web", Map.of()), WEB);
    }

    @Test
    void crossedAddresses() throws IOException {
        measure("crossed-addresses", ExampleTexts.of("crossed-addresses", Map.of()),
                new Entrance("web", "vip1", "http://10.77.0.101/", Map.of("vip1", "n1", "vip2", "n2")));
    }

    @Test
    void haproxy() throws IOException {
        measure("haproxy", ExampleTexts.haproxy(), new Entrance("haproxy", "vip"));
    }

    @Test
    void alibabaVpc(@TempDir Path cloud) throws IOException {
        measure("alibaba-vpc", ExampleTexts.alibabaVpc(cloud), new Entrance("web", "address"));
    }

    @Test
    void pairGateway() throws IOException {
        measure("pair-gateway", ExampleTexts.of("pair-gateway", Map.of()), WEB);
    }

    private static void measure(String example, String configuration, Entrance entrance) throws IOException {
        try (var cluster = WatchedCluster.start()) {
            var test = cluster.test();
            var token = cluster.grant("driller", "admin");
            cluster.crm("-w resource stop service");
            cluster.crm("-w configure delete service vip web");
            var node = test.another();
            var file = node.disk().resolve("example.crm");
            Files.writeString(node.seenFromHere(file), configuration + DEVICES);
            test.crm(node, "-w", "configure", "load", "update", file.toString());
            cluster.useDefaultDetection();
            assertThat(test.cluster().crm(node, "cluster", "health").text()).contains("has not fenced");

            var figures = new DrillFigures(example);
            for (var fault : List.of("service", "silence", "daemon", "fence")) {
                figures.measure(fault, RUNS, () -> drill(cluster, token, fault, entrance));
            }

            assertThat(cluster.power().shots()).hasSizeGreaterThanOrEqualTo(RUNS);
            assertThat(test.cluster().crm(test.another(), "cluster", "health").text())
                    .contains("ipmi: fenced", "pdu: fenced");
        }
    }

    private static Output drill(WatchedCluster cluster, String token, String fault, Entrance entrance)
            throws IOException {
        var test = cluster.test();
        test.mend();
        test.awaitView("all is at home", ClusterUnderTest.RECOVERY, view -> view.isSettled()
                && view.places().entrySet().containsAll(entrance.homes().entrySet()));
        var node = test.active(entrance.address());
        var output = cluster.remotely(token, test.another(node), "drill", fault,
                fault.equals("service") ? entrance.server() : node.name(), "--check", entrance.url(),
                "--yes",
                "--json");
        if (fault.equals("daemon")) {
            // The lab knows only the daemons that it has started.
            test.powerOff(node);
        }
        return output;
    }
}
