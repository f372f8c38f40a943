package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Poller;

/**
 * Runs the migration and cloud examples on three nodes. Cloud commands are fakes, and a web server stands in
 * for MySQL. The tests check which node gets the clients.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
class ExamplesIT {

    private static final Duration OUTAGE_LIMIT = Duration.ofSeconds(20);
    private static final Map<String, String> FOR_MYSQL = Map.of("binfile=/usr/sbin/mysqld user=mysql",
            "binfile=" + ExampleTexts.SERVER + " cmdline_options=\"0.0.0.0 3306\"");

    @TempDir
    private Path cloud;

    private ClusterUnderTest test;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.ofThree();
    }

    @AfterAll
    void end() {
        test.close();
    }

    @BeforeEach
    void mend() throws IOException {
        test.mend();
        test.crm(test.node("n1"), "node", "online", "n1");
        test.crm(test.node("n2"), "node", "online", "n2");
    }

    /** Replaces the configuration with the example, after substituting local values. */
    private void load(String example, Map<String, String> here) throws IOException {
        loadText(ExampleTexts.of(example, here));
    }

    private void loadText(String text) throws IOException {
        var node = test.node("n1");
        var file = node.disk().resolve("example.crm");
        Files.writeString(node.seenFromHere(file),
                text + "property failure-detection=" + ClusterUnderTest.DETECTION.toSeconds() + "s\n");
        assertThat(test.crm(node, "configure", "load", "replace", file.toString()).text())
                .doesNotContain("the agent advises");
        test.awaitSettled();
    }

    private void awaitClient(Poller poller, long since) {
        test.await("the client is served", OUTAGE_LIMIT, () -> poller.firstGoodSince(since).isPresent());
    }

    /** A cluster is also settled while a resource waits for the attribute of its check. */
    private LabNode awaitPlace(String resource) {
        test.awaitView(resource + " runs", OUTAGE_LIMIT,
                view -> view.isSettled() && view.places().containsKey(resource));
        return test.active(resource);
    }

    private void awaitElsewhere(String resource, LabNode before) {
        test.awaitView(resource + " is on another node than " + before.name(), OUTAGE_LIMIT,
                view -> view.places().containsKey(resource)
                        && !before.name().equals(view.places().get(resource)));
    }

    @Test
    void anImportedHaresourcesSiteFailsOverAndBack() throws IOException {
        for (var node : test.lab().nodes()) {
            var scripts = node.disk().resolve("init.d");
            var script = node.seenFromHere(scripts.resolve("site"));
            Files.createDirectories(script.getParent());
            Files.writeString(script, ExampleTexts.text("haresources", "site"));
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
            assertThat(node.exec("mount", "--bind", scripts.toString(), "/etc/init.d").succeeded()).isTrue();
        }
        var folder = ClusterUnderTest.HOME.resolve("config-examples/haresources");
        var imported = test.crm(test.node("n1"), "import", "haresources",
                folder.resolve("haresources").toString(), folder.resolve("ha.cf").toString());
        var configuration = imported.text().lines().filter(line -> !line.startsWith("warning: "))
                .collect(Collectors.joining("\n"));
        var poller = test.lab().poll("10.77.0.100", 80);
        var begun = System.nanoTime();

        loadText(configuration + "\n");
        awaitClient(poller, begun);
        var home = test.node("n1");
        assertThat(test.active("site")).isEqualTo(home);
        home.kill9();
        awaitElsewhere("site", home);
        // The node lost its mounts when it died.
        home.revive();
        assertThat(home.exec("mount", "--bind", home.disk().resolve("init.d").toString(), "/etc/init.d")
                .succeeded()).isTrue();
        test.mend();

        test.awaitView("the site is at home", OUTAGE_LIMIT, view -> "n1".equals(view.places().get("site")));
    }

    @Test
    void theAzureEndpointPointsToTheWorkingServer() throws IOException {
        load("mysql-azure-endpoint", with(FOR_MYSQL, Map.of("/usr/bin/az", ExampleTexts.fake(cloud, "az"))));
        var before = awaitPlace("endpoint");
        assertThat(owner()).containsExactly(before.name());

        test.crm(before, "node", "standby", before.name());

        awaitElsewhere("endpoint", before);
        test.awaitSettled();
        assertThat(owner()).containsExactly(test.active("endpoint").name());
        test.crm(before, "node", "online", before.name());
    }

    /** The nodes whose interfaces the rule points to, according to the fake Azure command. */
    private List<String> owner() throws IOException {
        return Files.readAllLines(cloud.resolve("has/rule-mysql")).stream()
                .map(id -> id.replaceFirst(".*/networkInterfaces/(n\\d)-nic/.*", "$1")).toList();
    }

    @Test
    void onlyOneNodeAnswersTheAzureLoadBalancer() throws IOException {
        load("mysql-azure-balancer", FOR_MYSQL);
        var before = awaitPlace("writer");
        assertThat(answering()).containsExactly(before.name());

        before.kill9();

        awaitElsewhere("writer", before);
        test.await("one other node answers", OUTAGE_LIMIT,
                () -> answering().equals(List.of(test.active("writer").name())));
    }

    /** The nodes that accept connections on port 59999, as a load balancer on their network would see it. */
    private List<String> answering() {
        return test.lab().nodes().stream().filter(node -> {
            try {
                return test.lab().client().exec("perl", "-MIO::Socket::INET", "-e",
                        "exit !IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 1)",
                        node.address() + ":59999").succeeded();
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }).map(LabNode::name).toList();
    }

    @Test
    void theVpcAddressFailsOverThroughTheCloudCommand() throws IOException {
        loadText(ExampleTexts.alibabaVpc(cloud));
        var poller = test.lab().poll("10.77.0.100", 80);
        var before = awaitPlace("web");
        awaitClient(poller, System.nanoTime());

        var begun = System.nanoTime();
        before.kill9();

        awaitElsewhere("web", before);
        test.await("another node answers", OUTAGE_LIMIT,
                () -> poller.firstFromAnother(before, begun).isPresent());
        assertThat(Files.readString(cloud.resolve("master")).strip())
                .isEqualTo("i-" + test.active("web").name());
    }

    @Test
    void theAddressLeavesAHaproxyThatHangs() throws IOException {
        loadText(ExampleTexts.haproxy());
        var poller = test.lab().poll("10.77.0.100", 80);
        awaitClient(poller, System.nanoTime());
        var before = awaitPlace("vip");

        assertThat(before.exec("sh", "-c", "read -r pid <\"$(find /run -name quorate-anything-haproxy.pid)\""
                + " && kill -STOP \"$pid\"").succeeded()).isTrue();

        awaitElsewhere("vip", before);
        awaitClient(poller, System.nanoTime());
        before.exec("sh", "-c", "read -r pid <\"$(find /run -name quorate-anything-haproxy.pid)\""
                + " && kill -CONT \"$pid\"");
    }

    @Test
    void aRouterThatIsCutOffKeepsTheGateway() throws IOException {
        load("two-routers", Map.of());
        var before = awaitPlace("gateway");

        before.cutLink();
        try {
            test.await("another has the gateway", OUTAGE_LIMIT, () -> test.lab().nodes().stream()
                    .anyMatch(node -> !node.equals(before) && hasGateway(node)));
            assertThat(hasGateway(before)).as("the router that is cut off").isTrue();
        } finally {
            before.healLink();
        }

        test.await("one of them remains", OUTAGE_LIMIT,
                () -> test.lab().nodes().stream().filter(this::hasGateway).count() == 1);
    }

    private boolean hasGateway(LabNode node) {
        try {
            return node.exec("ip", "addr", "show", "dev", "eth0").text().contains("10.77.0.254/");
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static Map<String, String> with(Map<String, String> some, Map<String, String> more) {
        var all = new java.util.TreeMap<>(some);
        all.putAll(more);
        return all;
    }
}
