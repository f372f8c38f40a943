package org.quorate.crmsh.commands.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.hosts.RemoteShell;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Replies;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.model.text.Durations;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;
import org.quorate.status.ResourceLine;

/** {@code cluster start}, {@code stop} and {@code restart} for named nodes or {@code --all}. */
final class ClusterServices {

    /** Added to a remote command's timeout, to allow for ssh and daemon startup. */
    private static final Duration MARGIN = Duration.ofSeconds(90);
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(5);

    private static final Duration LOOK = Duration.ofMillis(200);

    private final Session session;
    private final Duration limit;
    private final Hosts hosts;
    private final RemoteShell remoteShell;

    /** @param limit how long one node may take to leave */
    ClusterServices(Session session, Duration limit) {
        this.session = session;
        this.limit = limit;
        this.hosts = new Hosts(session, limit.plus(MARGIN));
        this.remoteShell = new RemoteShell(session, hosts, limit.plus(MARGIN));
    }

    /** Whether the command has {@code --all} or nodes. Refuses both together. */
    static boolean namesNodes(Given options) {
        if (options.has("all") && !options.words().isEmpty()) {
            throw Refusal.usage("give either --all or nodes, not both");
        }
        return options.has("all") || !options.words().isEmpty();
    }

    void start(List<String> named) {
        var command = hosts.crm("cluster", "start");
        var nodes = hosts.nodes(named);
        var results = new ArrayList<>(hosts.runOnAll(nodes, command));
        // Only a running daemon knows the voters that joined after the settings were written.
        results.addAll(hosts.runOnAll(
                new Hosts(session).nodes(named).stream().filter(node -> !nodes.contains(node)).toList(),
                command));
        hosts.report(results);
    }

    /** Restarts one node at a time, so that the cluster keeps its quorum. Stops at the first failure. */
    void restart(List<String> named) {
        var time = Durations.text(limit);
        for (var node : selfLast(named)) {
            awaitEarlierRestart();
            long before = session.status(STATUS_LIMIT).map(status -> incarnation(status, node)).orElse(0L);
            hosts.report(List.of(remoteShell.end(node,
                    status -> Optional.of("quorated is running")
                            .filter(_ -> incarnation(status, node) > before),
                    "cluster", "restart", "--timeout", time)));
            remoteShell.ask(node, "cluster", "wait", "--timeout", time).orRefuse();
        }
    }

    /** An interrupted command may have left a node in its restart, and two at once can cost the quorum. */
    private void awaitEarlierRestart() {
        long deadline = System.nanoTime() + Command.NodeRestarting.WINDOW.toNanos();
        while (session.status(STATUS_LIMIT).stream().flatMap(status -> status.nodes().stream())
                .anyMatch(node -> node.is(NodeStatus.Presence.RESTARTING))) {
            if (Thread.currentThread().isInterrupted() || System.nanoTime() - deadline >= 0) {
                throw Refusal.because("an earlier restart has not ended; see: crm status");
            }
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }

    private static long incarnation(ClusterStatus status, String node) {
        return status.node(node).flatMap(NodeLine::life).map(NodeLine.Life::incarnation).orElse(0L);
    }

    /** A node that ends without a quorum cannot record that it has left. */
    private static Optional<String> departure(ClusterStatus status, String node) {
        return status.node(node).filter(line -> !line.isUp()).map(line -> line.is(NodeStatus.Presence.LEFT)
                ? node + " has left the cluster"
                : node + " was told to stop, and is no longer heard");
    }

    void stop(List<String> named) {
        stop(named, List.of());
    }

    /** @param options the options for each node's own {@code cluster stop} */
    void stop(List<String> named, List<String> options) {
        var nodes = new ArrayList<>(selfLast(named));
        for (var node : List.copyOf(nodes)) {
            var probe = remoteShell.ask(node, "cluster", "status");
            if (probe.error().contains(Replies.NOT_RUNNING) || (probe.exit() != 0 && hasLeft(node))) {
                session.say(Replies.NOT_RUNNING + " on " + probe.host());
                nodes.remove(probe.host());
            } else {
                probe.orRefuse();
            }
        }
        if (nodes.size() > 1) {
            drain(nodes);
        }
        var words = new ArrayList<>(List.of("cluster", "stop"));
        words.addAll(options);
        for (var node : nodes) {
            hosts.report(List.of(
                    remoteShell.end(node, status -> departure(status, node), words.toArray(String[]::new))));
        }
    }

    private boolean hasLeft(String node) {
        return session.status(STATUS_LIMIT).flatMap(status -> status.node(node))
                .filter(line -> line.is(NodeStatus.Presence.LEFT)).isPresent();
    }

    /**
     * Empties the nodes while there is still a quorum. Otherwise the last nodes would lose their leases and
     * kill their resources. The standby is transient, so it ends when the node leaves.
     */
    private void drain(List<String> nodes) {
        var status = session.status(STATUS_LIMIT).orElseThrow(() -> Refusal
                .because("to stop several nodes, type this on a running node: " + String.join(", ", nodes)));
        if (!status.quorum().isQuorate()) {
            return;
        }
        // Idle nodes go first, so that nothing moves to them.
        var order = status.nodes().stream().filter(node -> node.isMember() && !node.isStandby())
                .map(NodeLine::name).filter(nodes::contains)
                .sorted(Comparator.comparingInt(node -> activeOn(List.of(node), status).size())).toList();
        var attributes = new NodeAttributeCommands(session);
        try {
            refuseIfAny(
                    activeOn(nodes, status).stream()
                            .filter(each -> status.remarks().isInMaintenance() || each.isUnmanaged()
                                    || each.isInMaintenance())
                            .toList(),
                    "unmanaged or in maintenance");
            order.forEach(node -> attributes.setTransient(node, "standby", "on"));
            session.api().waitUntil("settled", limit);
            refuseIfAny(activeOn(nodes, session.status()), "still active");
        } catch (Refusal refusal) {
            var _ = Thread.interrupted();
            order.forEach(node -> attributes.setTransient(node, "standby", ""));
            throw refusal;
        }
    }

    private static void refuseIfAny(List<ResourceLine> resources, String state) {
        if (!resources.isEmpty()) {
            throw Refusal.because("no node was stopped, because these are " + state + ": "
                    + resources.stream().map(ResourceLine::id).collect(Collectors.joining(", ")));
        }
    }

    private static List<ResourceLine> activeOn(List<String> nodes, ClusterStatus status) {
        return status.resources().stream()
                .filter(each -> !Collections.disjoint(each.nodes(), nodes)).toList();
    }

    private List<String> selfLast(List<String> named) {
        return hosts.nodes(named).stream().sorted(Comparator.comparing(node -> node.equals(hosts.self())))
                .toList();
    }
}
