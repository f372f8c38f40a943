package org.quorate.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Poller;

/**
 * Two machines, n1 and n2, with a web server and a power switch. Balancers and DRBD need virtual machines.
 */
final class TwoMachines implements AutoCloseable {

    static final LabPlan NAMESPACES = LabPlan.of("n1", "n2");
    static final LabPlan MACHINES = NAMESPACES.withMachines("n1", "n2");
    static final String ADDRESS = "10.77.0.100";

    final ClusterUnderTest test;
    private final PowerSwitch power;

    TwoMachines(LabPlan plan) throws IOException {
        test = ClusterUnderTest.setUp(plan, List.of());
        power = new PowerSwitch(test.lab());
    }

    /** Starts the daemons. */
    void start() throws IOException {
        test.prepareWith(this::prepare);
        test.mend();
        test.crm(test.node("n1"), "configure", "property",
                "failure-detection=" + (test.node("n1") instanceof MachineNode ? "5s" : "2s"));
    }

    /** Imports each node's file. */
    void importKeepalived(String first, String second) throws IOException {
        test.crm(test.node("n1"), "import", "keepalived", "n1=" + write("n1.conf", first),
                "n2=" + write("n2.conf", second), "--load");
    }

    void prepare(LabNode node) throws IOException {
        type(node.name(), BundledScript.of(TwoMachines.class, "site.sh"));
        PowerSwitch.install(node);
    }

    void addFenceDevice() throws IOException {
        test.crm(test.node("n1"), "configure", "primitive", "power", "stonith:fence_lab", "params",
                "pcmk_host_list=n1,n2");
    }

    void importHaresources(String line) throws IOException {
        test.crm(test.node("n1"), "import", "haresources", write("haresources", line + "\n"),
                write("ha.cf", "node n1 n2\nauto_failback on\n"), "--load");
    }

    /** Types the command that the import prints for a script that it does not know. */
    void declareWithoutData(String resource) throws IOException {
        test.crm(test.node("n1"), "resource", "meta", resource, "set", "exclusivity", "at-least-one");
    }

    private String write(String name, String text) throws IOException {
        var node = test.node("n1");
        Files.writeString(node.seenFromHere(node.disk().resolve(name)), text);
        return node.disk().resolve(name).toString();
    }

    void shutDown(String name) throws IOException {
        var daemon = test.cluster().daemon(test.node(name));
        daemon.signal("TERM");
        assertThat(daemon.waitFor(Duration.ofMinutes(3))).hasValue(0);
        test.node(name).kill9();
    }

    void httpd(String verb, String... nodes) throws IOException {
        for (var node : nodes) {
            type(node, "/usr/local/sbin/systemctl " + verb + " httpd");
        }
    }

    String type(String node, String script) throws IOException {
        var output = test.node(node).exec("sh", "-c", script);
        assertThat(output.exit()).as(output.text()).isZero();
        return output.text();
    }

    void awaitAnswer(Poller client, String node) {
        long since = System.nanoTime();
        test.await(node + " answers", ClusterUnderTest.START,
                () -> client.since(since).stream()
                        .anyMatch(answer -> answer.ok() && answer.text().equals(node)));
    }

    @Override
    public void close() {
        power.close();
        test.close();
    }
}
