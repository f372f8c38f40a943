package org.quorate.crmsh.demo;

import java.io.IOException;
import java.time.Duration;
import org.quorate.crmsh.lab.Poller;

/** Measures how long clients wait for the service after cold starts, failures and planned moves. */
final class OutageMeasurements {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    /** A measurement ends when the client has seen no change for this long. */
    private static final Duration QUIET = Duration.ofMillis(300);
    private static final int COLD_STARTS = 5;

    private final MeasurementTable table;
    private final Stage stage;
    private final int runs;

    OutageMeasurements(MeasurementTable table, Stage stage, int runs) {
        this.table = table;
        this.stage = stage;
        this.runs = runs;
    }

    void coldStarts() throws IOException {
        startAll();
        stage.loadService();
        awaitSettled();
        var samples = Samples.none();
        for (var run = 0; run < COLD_STARTS; run++) {
            for (var node : stage.lab().nodes()) {
                node.kill9();
            }
            for (var node : stage.lab().nodes()) {
                node.revive();
            }
            var begun = System.nanoTime();
            startAll();
            var answer = firstAnswer(begun);
            samples = samples.and(Duration.ofNanos(answer.nanos() - begun));
            awaitSettled();
        }
        table.print("three cold daemons to a served address", samples);
    }

    private void startAll() throws IOException {
        for (var node : stage.lab().nodes()) {
            stage.cluster().startDaemon(node);
        }
        stage.await("all nodes are members", LIMIT, () -> stage.cluster().status()
                .filter(status -> View.of(status).members() == stage.lab().nodes().size()).isPresent());
    }

    private Poller.Answer firstAnswer(long since) throws IOException {
        stage.await("the service answers", LIMIT, () -> stage.poller().firstGoodSince(since).isPresent());
        return stage.poller().firstGoodSince(since).orElseThrow();
    }

    /** Waits until all nodes are members, the cluster is idle, and the client has been served for a while. */
    void awaitSettled() throws IOException {
        stage.await("the cluster is settled and serves", LIMIT.multipliedBy(2), () -> stage.view().isSettled()
                && stage.view().members() == stage.lab().nodes().size()
                && stage.view().places().containsKey("web") && isCalm());
    }

    private boolean isCalm() {
        var recent = stage.poller().since(System.nanoTime() - QUIET.toNanos());
        return !recent.isEmpty() && recent.stream().allMatch(Poller.Answer::ok);
    }

    private Duration silence(long since) throws IOException {
        awaitSettled();
        return stage.poller().longestOutageSince(since).orElseThrow().duration();
    }

    void killWebServer() throws IOException {
        var samples = Samples.none();
        for (var run = 0; run < runs; run++) {
            var begun = System.nanoTime();
            var killed = stage.active().exec("sh", "-c",
                    "read -r pid <\"$(find /run -name quorate-anything-web.pid)\" && kill -9 \"$pid\"");
            if (!killed.succeeded()) {
                throw new IOException("cannot kill the web server: " + killed.text());
            }
            stage.await("the client notices", LIMIT, () -> stage.poller().since(begun).stream()
                    .anyMatch(answer -> !answer.ok()));
            samples = samples.and(silence(begun));
        }
        stage.crm("resource", "cleanup", "web");
        table.print("killed web server: client outage", samples);
    }

    void plannedMoves() throws IOException {
        var silences = Samples.none();
        var takes = Samples.none();
        for (var run = 0; run < runs; run++) {
            var active = stage.active();
            var begun = System.nanoTime();
            stage.crm("node", "standby", active.name());
            stage.await("another node answers", LIMIT,
                    () -> stage.poller().firstFromAnother(active, begun).isPresent());
            takes = takes.and(Duration.ofNanos(
                    stage.poller().firstFromAnother(active, begun).orElseThrow().nanos() - begun));
            silences = silences.and(silence(begun));
            stage.crm("node", "online", active.name());
            awaitSettled();
        }
        table.print("planned move (`crm node standby`): silence", silences);
        table.print("planned move: from the command to the other node's answer", takes);
    }

    /** The check reads a local file, so that only its result changes and the service stays healthy. */
    void failedChecks() throws IOException {
        stage.crm("configure", "primitive", "measured", "ocf:quorate:Check", "params", "kind=file",
                "target=/run/measured", "op", "monitor", "interval=100ms");
        stage.crm("configure", "clone", "measured-everywhere", "measured");
        stage.crm("configure", "location", "where-measured", "service", "rule", "-inf:", "measured", "eq",
                "0");
        awaitSettled();
        var samples = Samples.none();
        for (var run = 0; run < runs; run++) {
            var active = stage.active();
            var begun = System.nanoTime();
            active.exec("sh", "-c", "echo 1 >/run/measured");
            stage.await("another node answers", LIMIT,
                    () -> stage.poller().firstFromAnother(active, begun).isPresent());
            samples = samples.and(Duration.ofNanos(
                    stage.poller().firstFromAnother(active, begun).orElseThrow().nanos() - begun));
            active.exec("rm", "/run/measured");
            awaitSettled();
        }
        stage.crm("resource", "stop", "measured-everywhere");
        awaitSettled();
        stage.crm("configure", "delete", "where-measured", "measured-everywhere", "measured");
        table.print("failed check (every 100 ms): from the failure to the other node's answer", samples);
    }

    /** Whether the node that is killed leads the log. */
    enum Leads {
        YES, NO
    }

    /**
     * The DC normally hands leadership to a node without services. To get a leader that serves, this gives
     * every node a Dummy and moves the service to the leader.
     */
    void kill(Leads leads) throws IOException {
        if (leads == Leads.YES) {
            for (var node : stage.lab().nodes()) {
                stage.crm("configure", "primitive", "busy-" + node.name(), "ocf:quorate:Dummy");
                stage.crm("configure", "location", "only-" + node.name(), "busy-" + node.name(), "rule",
                        "-inf:",
                        "#uname", "ne", node.name());
            }
        }
        awaitSettled();
        var samples = Samples.none();
        for (var run = 0; run < runs; run++) {
            arrange(leads);
            var victim = stage.active();
            var killed = System.nanoTime();
            victim.kill9();
            stage.await("another node answers", LIMIT,
                    () -> stage.poller().firstFromAnother(victim, killed).isPresent());
            samples = samples.and(stage.poller().longestOutageSince(killed).orElseThrow().duration());
            victim.revive();
            stage.cluster().startDaemon(victim);
            awaitSettled();
        }
        table.print("kill -9 of the active node, " + (leads == Leads.YES ? "the leader" : "not the leader")
                + ": client outage", samples);
    }

    private void arrange(Leads leads) throws IOException {
        switch (leads) {
            case NO -> stage.await("leadership has moved to a node that does not serve", LIMIT,
                    () -> !stage.view().dc().isEmpty()
                            && !stage.view().dc().equals(stage.view().places().get("web")));
            case YES -> {
                var dc = stage.view().dc();
                if (!dc.equals(stage.active().name())) {
                    stage.crm("resource", "move", "service", dc);
                }
                awaitSettled();
                if (!stage.view().dc().equals(stage.active().name())) {
                    throw new IOException("leadership moved away from " + dc
                            + " although every node is busy");
                }
            }
        }
    }
}
