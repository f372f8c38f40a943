package org.quorate.crmsh.demo;

import java.time.Duration;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.quorate.crmsh.client.ApiClient;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.status.ClusterStatus;

/**
 * Follows the cluster's status through any daemon that answers, and reports each change. It runs on its own
 * thread. Any thread may call {@link #view}.
 */
final class ClusterWatch implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final int RETRY_MS = 20;

    private final LabCluster cluster;
    private final BiConsumer<String, String> events;
    private final Thread thread;
    private volatile View view = View.NOTHING;
    private volatile boolean isClosed;

    ClusterWatch(LabCluster cluster, BiConsumer<String, String> events) {
        this.cluster = cluster;
        this.events = events;
        thread = Thread.ofPlatform().name("cluster-watch").daemon().start(this::run);
    }

    /** The latest status. */
    View view() {
        return view;
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
    }

    private void run() {
        while (!isClosed) {
            for (var node : cluster.up()) {
                follow(node);
            }
            try {
                Thread.sleep(RETRY_MS);
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    /**
     * Follows that node's daemon until it stops answering. A virtual machine's socket is out of reach, so
     * that one is polled.
     */
    private void follow(LabNode node) {
        try (var api = new ApiClient(cluster.socket(node))) {
            if (node instanceof MachineNode) {
                for (var status = cluster.status(node); status.isPresent()
                        && !isClosed; status = cluster.status(node)) {
                    take(View.of(status.get()));
                }
                return;
            }
            var query = "/v1/status";
            while (!isClosed && cluster.isUp(node)
                    && api.get(query, PATIENCE.plusSeconds(1)) instanceof CallResult.Done(var status)) {
                query = "/v1/status?since=" + status.as(ClusterStatus.class).source().revision() + "&limit="
                        + PATIENCE.toSeconds()
                        + "s";
                take(View.of(status));
            }
        } catch (IllegalStateException _) {
            // The node died between two requests.
        }
    }

    /** A daemon that has just started may report an outdated status. */
    private void take(View next) {
        if (next.isQuorate() || !view.isQuorate()) {
            reportChanges(view, next);
            view = next;
        }
    }

    private void reportChanges(View before, View after) {
        if (!after.dc().isEmpty() && !after.dc().equals(before.dc())) {
            events.accept(after.dc(), "is the DC: it leads the cluster");
        }
        after.presences().forEach((node, presence) -> {
            if (!presence.equals(before.presences().getOrDefault(node, "never"))) {
                events.accept(node, switch (presence) {
                    case "member" -> "is a member of the cluster";
                    case "lost" -> "is lost and may no longer run resources";
                    case "left" -> "has left the cluster";
                    default -> "is " + presence;
                });
            }
            if (after.standby().contains(node) != before.standby().contains(node)) {
                events.accept(node, after.standby().contains(node) ? "is in standby" : "is online again");
            }
        });
        var resources = new TreeSet<>(before.places().keySet());
        resources.addAll(after.places().keySet());
        for (var resource : resources) {
            var was = before.places().getOrDefault(resource, "");
            var is = after.places().getOrDefault(resource, "");
            if (!is.equals(was)) {
                events.accept(is.isEmpty() ? was : is,
                        is.isEmpty() ? "no longer runs " + resource : "runs " + resource);
            }
        }
        after.promoted().forEach((resource, node) -> {
            if (!node.equals(before.promoted().get(resource))) {
                events.accept(node, "has promoted " + resource);
            }
        });
    }
}
