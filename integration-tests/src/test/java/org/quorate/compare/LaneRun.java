package org.quorate.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import org.quorate.crmsh.lab.NamespaceLab;

/** Plays a lane on one product. After an event that breaks the cluster, it goes on with a new one. */
final class LaneRun implements AutoCloseable {

    private final EventLane lane;
    private final Stack.Product product;
    private final Path folder;
    private @Nullable ComparedCluster cluster;
    /** The subfolder of the latest cluster. */
    private String name = "";

    /** Each cluster gets a subfolder of {@code folder} for its disks and logs. */
    LaneRun(EventLane lane, Stack.Product product, Path folder) {
        this.lane = lane;
        this.product = product;
        this.folder = folder;
    }

    /** The running cluster with its service. It is started if there is none. */
    ComparedCluster cluster() throws IOException {
        var running = cluster;
        if (running != null) {
            return running;
        }
        var disks = Files.createTempDirectory(folder, product.title() + "-" + lane.service() + "-");
        name = String.valueOf(disks.getFileName());
        running = ComparedCluster.start(product, lane.service().nodes().withDisksUnder(disks), node -> {
            if (lane.loadsManyResources()) {
                Files.writeString(node.seenFromHere(node.disk().resolve("many-resources")), "");
            }
            if (lane.service() == ComparedService.NGINX_ON_TWO_LINKS) {
                LinkEvents.prepare(product, node);
            }
            if (lane.stallsDisks()) {
                NodeScript.runBundled(node, "own-disk.sh", product.data(node).toString());
            }
        });
        cluster = running;
        if (!(running.lab() instanceof NamespaceLab lab && lab.hasCgroups())) {
            throw new IOException("the events need root and cgroup v2");
        }
        lane.service().install(lab, folder.resolve("database.img"));
        running.load(lane.service().configuration(product));
        running.awaitSettled();
        return running;
    }

    void playAll(EventTable table) throws IOException {
        for (var event : lane.events()) {
            var runs = new ArrayList<EventOutcome>();
            for (var run = 0; run < event.runs(); run++) {
                runs.add(play(event));
            }
            table.add(lane.title(event), product, EventOutcome.of(runs));
        }
    }

    private EventOutcome play(ComparedEvent event) throws IOException {
        try (var scene = new EventScene(cluster(), lane.service())) {
            record(event, "begins on " + scene.serving().name());
            event.script().play(scene);
            var outcome = scene.finish();
            record(event, outcome.words());
            return outcome;
        } catch (IOException | AssertionError | IllegalStateException e) {
            record(event, String.valueOf(e.getMessage()));
            close();
            return EventOutcome.failed(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    /** The journal tells which part of which daemon's log belongs to an event. */
    private void record(ComparedEvent event, String text) throws IOException {
        Files.writeString(folder.resolve("journal"),
                "%s %s, %s: %s\n".formatted(Instant.now(), name, lane.title(event), text),
                StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Override
    public void close() {
        if (cluster != null) {
            cluster.close();
            cluster = null;
        }
    }
}
