package org.quorate.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.crmsh.lab.Poller;

/**
 * {@code ./verify --recipes}. In a recipe's file, {@code <A|B>} is A on n1 and B on n2. Balancers and DRBD
 * need virtual machines.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@SuppressWarnings("NullAway.Init") // Each test begins by setting its cluster up.
class RecipesTrial {

    private static final LabPlan NAMESPACES = LabPlan.of("n1", "n2");
    private static final LabPlan MACHINES = NAMESPACES.withMachines("n1", "n2");
    private static final Pattern CHOICE = Pattern.compile("<([^|\\n]*)\\|([^>\\n]*)>");
    private static final String ADDRESS = "10.77.0.100";

    private ClusterUnderTest test;
    private PowerSwitch power;

    @AfterEach
    void end() {
        power.close();
        test.close();
    }

    @Test
    void aNotifyScriptStartsTheServerWhenTheMasterReboots() throws IOException {
        start(NAMESPACES);
        importKeepalived("notify.conf");
        var client = test.lab().poll(ADDRESS, 80);
        awaitAnswer(client, "n1");

        shutDown("n1");
        awaitAnswer(client, "n2");

        test.mend();
        awaitAnswer(client, "n1");
    }

    @Test
    void twoMastersStandInForEachOther() throws IOException {
        start(NAMESPACES);
        httpd("start", "n1", "n2");
        importKeepalived("two-masters.conf");
        var first = test.lab().poll(ADDRESS, 80);
        var second = test.lab().poll("10.77.0.101", 80);
        awaitAnswer(first, "n1");
        awaitAnswer(second, "n2");

        httpd("stop", "n1");
        awaitAnswer(first, "n2");
        httpd("start", "n1");
        awaitAnswer(first, "n1");

        test.node("n2").kill9();
        awaitAnswer(second, "n1");
    }

    @Test
    void eachBalancerHasItsOwnServer() throws IOException {
        start(MACHINES);
        httpd("start", "n1", "n2");
        importKeepalived("own-server.conf");
        var client = test.lab().poll(ADDRESS, 80);
        awaitAnswer(client, "n1");

        test.node("n1").kill9();

        awaitAnswer(client, "n2");
        test.await("n2 balances to its own server", ClusterUnderTest.START.dividedBy(5),
                () -> type("n2", "ipvsadm -Ln").contains("10.77.0.2:80"));
        assertThat(type("n2", "ipvsadm -Ln")).doesNotContain("10.77.0.1:80");
        awaitAnswer(client, "n2");
    }

    @Test
    void aCheckThatStopsKeepalivedMovesTheAddress() throws IOException {
        start(MACHINES);
        httpd("start", "n1", "n2");
        importKeepalived("giving-up.conf");
        var client = test.lab().poll(ADDRESS, 80);
        awaitAnswer(client, "n1");

        httpd("stop", "n1");

        awaitAnswer(client, "n2");
    }

    @Test
    void aCloudEndpointFollowsAShutdownAndAPowerLoss() throws IOException {
        start(NAMESPACES);
        importHaresources("n1 Endpoint");
        awaitEndpoint("n1");

        shutDown("n1");
        awaitEndpoint("n2");
        test.mend();
        awaitEndpoint("n1");

        test.node("n1").kill9();
        awaitEndpoint("n2");
    }

    @Test
    void aDatabaseOnDrbdFollowsAReboot() throws IOException {
        setUp(MysqlDrbd.pair());
        var database = new MysqlDrbd(ClusterUnderTest.HOME);
        test.prepareWith(node -> {
            database.prepare(node);
            prepare(node);
        });
        database.start(test.cluster());
        test.mend();
        importHaresources("n1 drbddisk::mysql Filesystem::/dev/drbd0::/srv/mysql::ext4 "
                + "mysqld " + ADDRESS + "/24/eth0");
        var writer = database.poll(test.lab());
        awaitAnswer(writer, "n1");

        shutDown("n1");

        awaitAnswer(writer, "n2");
        assertThat(MysqlDrbd.missingUpTo(test.lab(), writer.good())).isEmpty();
    }

    private void setUp(LabPlan plan) throws IOException {
        test = ClusterUnderTest.setUp(plan, List.of());
        power = new PowerSwitch(test.lab());
        for (var node : test.lab().nodes()) {
            prepare(node);
        }
    }

    private void start(LabPlan plan) throws IOException {
        setUp(plan);
        test.prepareWith(this::prepare);
        test.mend();
        test.crm(test.node("n1"), "configure", "property",
                "failure-detection=" + (plan.machines().isEmpty() ? "2s" : "5s"));
    }

    private void prepare(LabNode node) throws IOException {
        type(node.name(), BundledScript.of(RecipesTrial.class, "site.sh"));
        PowerSwitch.install(node);
    }

    private void importKeepalived(String recipe) throws IOException {
        var text = CHOICE.matcher(BundledScript.of(RecipesTrial.class, recipe));
        test.crm(test.node("n1"), "import", "keepalived", "n1=" + write("n1.conf", text.replaceAll("$1")),
                "n2=" + write("n2.conf", text.replaceAll("$2")), "--load");
    }

    private void importHaresources(String line) throws IOException {
        var node = test.node("n1");
        test.crm(node, "configure", "primitive", "power", "stonith:fence_lab", "params",
                "pcmk_host_list=n1,n2");
        test.crm(node, "import", "haresources", write("haresources", line + "\n"),
                write("ha.cf", "node n1 n2\nauto_failback on\n"), "--load");
    }

    private String write(String name, String text) throws IOException {
        var node = test.node("n1");
        Files.writeString(node.seenFromHere(node.disk().resolve(name)), text);
        return node.disk().resolve(name).toString();
    }

    private void shutDown(String name) throws IOException {
        var daemon = test.cluster().daemon(test.node(name));
        daemon.signal("TERM");
        assertThat(daemon.waitFor(Duration.ofMinutes(3))).hasValue(0);
        test.node(name).kill9();
    }

    private void httpd(String verb, String... nodes) throws IOException {
        for (var node : nodes) {
            type(node, "/usr/local/sbin/systemctl " + verb + " httpd");
        }
    }

    private String type(String node, String script) throws IOException {
        var output = test.node(node).exec("sh", "-c", script);
        assertThat(output.exit()).as(output.text()).isZero();
        return output.text();
    }

    private void awaitAnswer(Poller client, String node) {
        long since = System.nanoTime();
        test.await(node + " answers", ClusterUnderTest.START,
                () -> client.since(since).stream()
                        .anyMatch(answer -> answer.ok() && answer.text().equals(node)));
    }

    private void awaitEndpoint(String node) {
        var file = test.lab().client().seenFromHere(NamespaceLab.SHARED).resolve("endpoint");
        test.await("the endpoint is on " + node, ClusterUnderTest.START,
                () -> Files.exists(file) && Files.readString(file).strip().equals(node));
    }
}
