package org.quorate.crmsh.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Poller;
import org.quorate.model.text.Table;

/**
 * Holds the demo's cluster, client and watchers. A background thread reports changes ten times a second.
 * The methods are for one thread.
 */
final class Stage implements AutoCloseable {

    private static final int LOOK_MS = 50;
    private static final int POLL_MS = 10;

    private final Display display;
    private final LabCluster cluster;
    private final Service service;
    private final Poller poller;
    private final ClusterWatch watch;
    private final ClientWatch client;
    private final Thread reporter;
    private volatile boolean isClosed;

    Stage(Display display, LabCluster cluster, Service service) throws IOException {
        this.display = display;
        this.cluster = cluster;
        this.service = service;
        poller = service.poll(cluster.lab());
        watch = new ClusterWatch(cluster, display::event);
        client = new ClientWatch(poller, service, display::event);
        reporter = Thread.ofPlatform().name("teller").daemon().start(this::reportChanges);
    }

    LabCluster cluster() {
        return cluster;
    }

    Lab lab() {
        return cluster.lab();
    }

    Poller poller() {
        return poller;
    }

    View view() {
        return watch.view();
    }

    /** The node that serves clients, as the cluster sees it. */
    LabNode active() throws IOException {
        var place = view().places().get(service.server());
        if (place == null) {
            throw new IOException("no node runs the service");
        }
        return lab().node(place);
    }

    /** A running node without the service. The demo runs its commands there. */
    LabNode bystander() {
        var serves = view().places().getOrDefault(service.server(), "");
        return cluster.shellNodes().stream().filter(node -> !node.name().equals(serves)).findFirst()
                .orElseGet(() -> cluster.shellNodes().getFirst());
    }

    /** Shows a command and runs it on a bystander. */
    void crm(String... words) throws IOException {
        crmOn(bystander(), words);
    }

    void crmOn(LabNode node, String... words) throws IOException {
        display.event(node.name(), "$ crm " + String.join(" ", words));
        var output = cluster.crm(node, words);
        if (!output.succeeded()) {
            throw new IOException("crm " + String.join(" ", words) + " ended with " + output.exit() + ": "
                    + output.text().strip());
        }
    }

    /** Puts the example on a node's disk and loads it there. */
    void loadService() throws IOException {
        var node = bystander();
        crmOn(node, "configure", "load", "update", service.writeTo(node).toString());
    }

    /** A condition whose test can fail with an I/O error. */
    interface Condition {

        boolean holds() throws IOException;
    }

    /** Waits for a condition. On timeout, the exception names it and quotes the daemon logs. */
    void await(String what, Duration limit, Condition condition) throws IOException {
        var deadline = System.nanoTime() + limit.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() > deadline) {
                throw new IOException(
                        "waited " + limit.toSeconds() + " s without success until " + what + logTail());
            }
            pause(POLL_MS);
        }
    }

    private String logTail() {
        var words = new StringBuilder();
        for (var node : lab().nodes()) {
            if (Files.exists(node.seenFromHere(cluster.log(node)))) {
                words.append("\nLast log lines of quorated on ").append(node.name()).append(":\n")
                        .append(cluster.logTail(node, 8));
            }
        }
        return words.toString();
    }

    static void pause(int millis) throws IOException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new java.io.InterruptedIOException("interrupted");
        }
    }

    private void reportChanges() {
        try {
            while (!isClosed) {
                client.look();
                display.table(table());
                pause(LOOK_MS);
            }
        } catch (IOException _) {
            // Interrupted: the stage was closed.
        }
    }

    private List<String> table() {
        var view = watch.view();
        var table = Table.of(" ", 6, 14, 10, 18);
        var rows = new ArrayList<String>();
        rows.add("─".repeat(Display.WIDTH));
        rows.add(" " + table.row("node", "address", "daemon",
                "cluster",
                "service"));
        for (var node : cluster.lab().nodes()) {
            var name = node.name();
            var words = new ArrayList<String>();
            words.add(view.presences().getOrDefault(name, ""));
            if (view.dc().equals(name)) {
                words.add("DC");
            }
            if (view.standby().contains(name)) {
                words.add("standby");
            }
            rows.add(" " + table.row(name, node.address(),
                    cluster.isUp(node) ? "runs" : node.isAlive() ? "not running" : "dead",
                    String.join(", ", words), view.servicesOn(name)));
        }
        rows.add(" client " + client.summary(System.nanoTime()));
        return rows;
    }

    @Override
    public void close() {
        isClosed = true;
        reporter.interrupt();
        try {
            reporter.join(Duration.ofSeconds(1));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        watch.close();
        poller.close();
    }
}
