package org.quorate.membership.assembly;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.quorate.membership.FreePorts;
import org.quorate.membership.Leadership;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.Membership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.membership.Timings;
import org.quorate.membership.setup.Security;
import org.quorate.membership.setup.VoterMarker;
import org.slf4j.LoggerFactory;

/** A cluster in one process, on loopback with ports of its own. */
final class TestCluster implements AutoCloseable {

    static final Duration LIMIT = Duration.ofSeconds(20);

    final Path folder;
    final SortedMap<NodeName, PeerSettings> peers = new TreeMap<>();
    final SortedMap<NodeName, Node> running = new ConcurrentSkipListMap<>();
    Timings timings = Timings.DEFAULT;

    TestCluster(Path folder, String... names) {
        this.folder = folder;
        for (var name : names) {
            peers.put(new NodeName(name),
                    new PeerSettings(List.of(FreePorts.next()), FreePorts.next(), MemberRole.NODE));
        }
    }

    /** A running node, its state and its events. */
    record Node(NodeName name, MembershipAssembly membership, Roster state, List<MembershipEvent> events) {

        boolean leads() {
            return membership.log().leadership() instanceof Leadership.Leads;
        }

        Submission submit(String line) {
            return submit(line, Duration.ofSeconds(10));
        }

        Submission submit(String line, Duration limit) {
            return membership.log().submit(line.getBytes(UTF_8), limit).toCompletableFuture().join();
        }

        boolean saw(Class<? extends MembershipEvent> type) {
            return events.stream().anyMatch(type::isInstance);
        }

        List<String> notices() {
            return events.stream().filter(MembershipEvent.Notice.class::isInstance)
                    .map(event -> ((MembershipEvent.Notice) event).text()).toList();
        }
    }

    /** Writes the markers of a cluster without keys. */
    TestCluster insecure() throws IOException {
        var cluster = UUID.randomUUID();
        for (var node : peers.keySet()) {
            var data = Files.createDirectories(dataFolder(node));
            new VoterMarker(cluster, node, 1, VoterMarker.Log.NEVER_STARTED).write(data);
        }
        return this;
    }

    Path dataFolder(NodeName node) {
        return folder.resolve(node.value()).resolve("data");
    }

    MembershipSettings settings(NodeName node, Security security) {
        return new MembershipSettings(node, peers, dataFolder(node), security, timings);
    }

    Node start(String name) throws LogStartFailed {
        return start(settings(new NodeName(name), new Security.Insecure()));
    }

    Node start(MembershipSettings settings) throws LogStartFailed {
        SortedSet<NodeName> voters = new TreeSet<>(peers.keySet());
        var state = new Roster(voters);
        var events = new CopyOnWriteArrayList<MembershipEvent>();
        var membership = MembershipAssembly.open(settings, settings.keys("test"), state, events::add);
        state.feed(membership);
        var node = new Node(settings.self(), membership, state, events);
        running.put(settings.self(), node);
        return node;
    }

    /** Starts all nodes concurrently. */
    TestCluster startAll() {
        var starts = peers.keySet().stream().map(name -> CompletableFuture.supplyAsync(() -> {
            try {
                return start(name.value());
            } catch (LogStartFailed e) {
                throw new IllegalStateException(e);
            }
        })).toList();
        starts.forEach(CompletableFuture::join);
        return this;
    }

    Node node(String name) {
        return Objects.requireNonNull(running.get(new NodeName(name)));
    }

    Node leader() {
        return await().atMost(LIMIT).pollInterval(Duration.ofMillis(5))
                .until(() -> running.values().stream().filter(Node::leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    Node follower() {
        var leader = leader();
        return running.values().stream().filter(node -> !node.name().equals(leader.name())).findFirst()
                .orElseThrow();
    }

    /** Stops the node without notifying the others. */
    void crash(Node node) {
        running.remove(node.name());
        node.membership().stop();
    }

    void close(Node node) {
        running.remove(node.name());
        node.membership().close();
    }

    /** A replica that does not close is stuck, and only its threads can tell where. */
    @Override
    public void close() {
        var report = CompletableFuture.runAsync(TestCluster::logThreads,
                CompletableFuture.delayedExecutor(LIMIT.toSeconds(), TimeUnit.SECONDS));
        running.values().parallelStream().map(Node::membership).forEach(Membership::close);
        report.cancel(false);
    }

    private static void logThreads() {
        Thread.getAllStackTraces().forEach((thread, frames) -> LoggerFactory.getLogger(TestCluster.class)
                .warn("{} {} {}", thread, thread.getState(), Arrays.toString(frames)));
    }
}
