package org.quorate.keepalived;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.demo.LabCluster;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.Output;

/** The nodes n1 and n2 with the same keepalived.conf, under keepalived or under Quorate. */
final class Routers implements AutoCloseable {

    static final List<String> NAMES = List.of("n1", "n2");
    private static final String CONF = "/run/disk/keepalived.conf";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Lab lab;
    private final Optional<LabCluster> cluster;
    private final String conf;
    private final Map<String, LabProcess> daemons = new HashMap<>();

    private Routers(Lab lab, Optional<LabCluster> cluster, String conf) {
        this.conf = conf;
        this.lab = lab;
        this.cluster = cluster;
    }

    static Routers ofKeepalived(String conf) throws IOException {
        return new Routers(Lab.open(LabPlan.of("n1", "n2")), Optional.empty(), conf);
    }

    static Routers ofQuorate(String conf) throws IOException {
        var lab = Lab.open(LabPlan.of("n1", "n2"));
        try {
            return new Routers(lab, Optional.of(LabCluster.setUp(lab,
                    new LabCluster.Plan("routers", ClusterUnderTest.HOME, List.of(),
                            LabCluster.Security.TLS))),
                    conf);
        } catch (IOException e) {
            lab.close();
            throw e;
        }
    }

    Lab lab() {
        return lab;
    }

    LabNode node(String name) {
        return lab.node(name);
    }

    /** @param detection Quorate's {@code failure-detection} */
    void begin(String detection) throws IOException {
        for (var name : NAMES) {
            start(name);
        }
        if (cluster.isPresent()) {
            var quorate = cluster.get();

            await("all are members").atMost(LIMIT)
                    .until(() -> quorate.status().map(View::of).filter(view -> view.members() == 2)
                            .isPresent());
            crm(quorate, "configure", "property", "failure-detection=" + detection);
            crm(quorate, "import", "keepalived", "n1=" + CONF, "n2=" + CONF, "--load");
        }
    }

    private void crm(LabCluster quorate, String... words) throws IOException {
        succeeded(quorate.crm(node("n1"), words));
    }

    void start(String name) throws IOException {
        var node = node(name);
        if (!node.isAlive()) {
            node.revive();
        }
        prepare(name);
        Files.writeString(node.seenFromHere(Path.of(CONF)),
                BundledScript.of(Routers.class, conf));
        daemons.put(name, cluster.isPresent()
                ? cluster.get().startDaemon(node)
                : node.start(LabCommand
                        .of("keepalived", "--dont-fork", "--log-console", "--vrrp", "--config-id", name,
                                "--use-file", CONF, "--pid", "/run/keepalived.pid")
                        .loggingTo(node.disk().resolve("keepalived.log"))));
    }

    void prepare(String name) throws IOException {
        run(name, BundledScript.of(Routers.class, "prepare.sh"));
    }

    /**
     * An instance without notify_fault calls nothing at a fault. Under Quorate it looks once a second, so it
     * would miss a fault that ends as soon as the other instances have told it.
     */
    void awaitFault(String name, String instance) {
        if (cluster.isPresent()) {
            await(instance + " knows of the fault").pollInSameThread().atMost(LIMIT)
                    .until(() -> node(name).exec("find", "/run", "-name", "*" + instance + "*.told", "-exec",
                            "cat", "{}", "+").text().contains("FAULT"));
        }
    }

    void stop(String name) throws IOException {
        var daemon = Objects.requireNonNull(daemons.get(name));
        daemon.signal("TERM");
        if (daemon.waitFor(LIMIT).isEmpty()) {
            throw new IOException("the daemon of " + name + " does not end");
        }
    }

    String run(String name, String script) throws IOException {
        return succeeded(node(name).exec("sh", "-c", script));
    }

    private static String succeeded(Output output) throws IOException {
        if (!output.succeeded()) {
            throw new IOException("exit " + output.exit() + ": " + output.text().strip());
        }
        return output.text();
    }

    @Override
    public void close() {
        lab.close();
    }
}
