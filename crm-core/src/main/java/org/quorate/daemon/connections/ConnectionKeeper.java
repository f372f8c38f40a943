package org.quorate.daemon.connections;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.daemon.process.StepThread;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.rules.NodeFacts;
import org.quorate.rules.TickledAddresses;
import org.quorate.state.ClusterState;
import org.quorate.state.ownership.FeatureLevel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that sends the other nodes the connections of this node's {@link TickledAddresses}, outside the
 * log. They store each list as {@code connections/RESOURCE} in their run folder, where the agent finds it.
 */
public final class ConnectionKeeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionKeeper.class);
    private static final Duration REPLY_LIMIT = Duration.ofSeconds(5);

    private final NodeName self;
    private final Path folder;
    private final Supplier<ClusterState> states;
    private final BiFunction<NodeName, byte[], CompletableFuture<byte[]>> sender;
    private final ConnectionLists lists = new ConnectionLists(new TcpTables(Path.of("/proc/net")),
            System::nanoTime);
    private final StepThread thread = new StepThread();
    private Map<Destination, Sent> sent = Map.of();
    private Configuration configuration = Configuration.EMPTY;
    private Map<ResourceId, InetAddress> tickled = Map.of();
    private boolean hasWarned;

    private record Destination(NodeName node, Incarnation incarnation, ResourceId resource) {}

    private record Sent(List<String> lines, CompletableFuture<byte[]> reply, long at) {

        /** A slow node gets one list at a time, and one that has failed gets it again after a while. */
        boolean isOutdated(List<String> newest) {
            long age = System.nanoTime() - at;
            return switch (reply.state()) {
                case SUCCESS -> !lines.equals(newest);
                case RUNNING -> age > REPLY_LIMIT.toNanos();
                case FAILED, CANCELLED -> age > ConnectionLists.INTERVAL.toNanos();
            };
        }
    }

    /** @param sender gives another node a request, and returns its reply */
    public ConnectionKeeper(NodeName self, Path runFolder, Supplier<ClusterState> states,
            BiFunction<NodeName, byte[], CompletableFuture<byte[]>> sender) {
        this.self = self;
        this.folder = runFolder.resolve("connections");
        this.states = states;
        this.sender = sender;
    }

    public void start() {
        thread.start("connections", this::step);
    }

    /** Call when the state has changed. */
    public void update() {
        thread.wake();
    }

    /** Returns the nanoseconds until the next step. A daemon of the last release would not know a list. */
    private long step() {
        try {
            var state = states.get();
            var held = FeatureLevel.isNewest(state) ? held(state) : Map.<ResourceId, InetAddress>of();
            send(state, lists.update(held), held);
            hasWarned = false;
            return held.isEmpty() ? Long.MAX_VALUE : ConnectionLists.INTERVAL.toNanos();
        } catch (IOException | RuntimeException e) {
            // No list is worth the end of the daemon, which would take healthy services down.
            if (!hasWarned) {
                LOG.warn("the other nodes are not told this node's connections", e);
            }
            hasWarned = true;
            return ConnectionLists.INTERVAL.toNanos();
        }
    }

    private Map<ResourceId, InetAddress> held(ClusterState state) {
        if (!configuration.equals(state.configuration())) {
            configuration = state.configuration();
            tickled = new HashMap<>();
            var attributes = configuration.node(self).map(node -> node.attributes().values());
            TickledAddresses
                    .of(configuration, NodeFacts.of(self, attributes.isEmpty() ? Map.of() : attributes.get(),
                            Map.of()), Instant.now())
                    .forEach(this::addTickled);
        }
        var held = new HashMap<>(tickled);
        held.keySet().removeIf(id -> {
            var here = state.resource(id).nodes().get(self);
            return here == null || !here.activity().mayRun();
        });
        return held;
    }

    private void addTickled(ResourceId id, String ip) {
        try {
            tickled.put(id, InetAddress.ofLiteral(ip));
        } catch (IllegalArgumentException _) {
            // The agent reports that.
        }
    }

    private void send(ClusterState state, Map<ResourceId, List<String>> newest,
            Map<ResourceId, InetAddress> held) {
        var current = new HashMap<Destination, Sent>();
        var peers = state.resourceNodes().stream().filter(node -> {
            var status = state.nodes().get(node);
            return status != null && status.isMember() && !node.equals(self);
        }).toList();
        newest.forEach((id, lines) -> peers.forEach(node -> {
            var destination = new Destination(node, state.incarnation(node), id);
            var last = sent.get(destination);
            boolean isFinal = !held.containsKey(id);
            if (last == null || isFinal || last.isOutdated(lines)) {
                var request = Json.object().put("resource", id.value()).put("lines", Json.texts(lines))
                        .done();
                last = new Sent(lines, sender.apply(node, request.bytes()), System.nanoTime());
            }
            current.put(destination, last);
        }));
        sent.forEach((destination, old) -> {
            if (!old.equals(current.get(destination))) {
                giveUp(old.reply());
            }
        });
        sent = current;
    }

    private static void giveUp(CompletableFuture<byte[]> reply) {
        if (!reply.isDone()) {
            CompletableFuture.delayedExecutor(REPLY_LIMIT.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(() -> reply.cancel(false));
        }
    }

    /** Stores another node's list. Thread-safe. */
    public synchronized void store(JsonAt request) {
        var id = request.field("resource").as(ResourceId::new);
        try {
            GuardianNotes.write(Files.createDirectories(folder).resolve(id.value()),
                    request.list("lines", JsonAt::text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
