package org.quorate.crmsh.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.quorate.crmsh.lab.NamespaceSupport;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabPlan;

/** Measures the figures for docs/reference/evidence.md, and prints each as soon as it is known. */
final class Measurement {

    private Measurement() {}

    /**
     * Runs all measurements. Node disks are folders next to the distribution, so that commits reach a real
     * disk.
     */
    static void run(Display display, Path home, int runs) throws IOException {
        var disks = home.toAbsolutePath().resolveSibling("measure");
        delete(disks);
        try (var lab = Lab.open(LabPlan.of("n1", "n2", "n3").withDisksUnder(disks))) {
            if (lab.isolation() instanceof NamespaceSupport.LoopbackOnly(var reason)) {
                throw new IOException("measuring needs namespaces: " + reason);
            }
            var cluster = LabCluster.setUp(lab,
                    new LabCluster.Plan("measure", home, List.of(), LabCluster.Security.TLS));
            try (var stage = new Stage(new SilentDisplay(), cluster, WebVip.of(home, lab))) {
                measureAll(new MeasurementTable(display), stage, runs);
            }
        } finally {
            delete(disks);
        }
    }

    private static void measureAll(MeasurementTable table, Stage stage, int runs) throws IOException {
        var outages = new OutageMeasurements(table, stage, runs);
        var costs = new CostMeasurements(table, stage, runs);
        table.printHeader();
        outages.coldStarts();
        outages.killWebServer();
        outages.plannedMoves();
        outages.failedChecks();
        costs.commands();
        costs.commits();
        outages.kill(OutageMeasurements.Leads.NO);
        outages.awaitSettled();
        costs.idle();
        outages.kill(OutageMeasurements.Leads.YES);
    }

    private static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
