package org.quorate.daemon;

import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.api.ClusterControl.Answer;
import org.quorate.daemon.ports.Ports;
import org.quorate.executor.ExecutorSettings.Tracking;
import org.quorate.membership.HostPort;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.assembly.MemberRole;
import org.quorate.membership.assembly.PeerSettings;
import org.quorate.membership.heartbeat.RealTime;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.model.AgentName;
import org.quorate.model.ConfigurationEdit;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;

/**
 * The training run for the daemon's ahead-of-time cache ({@code quorated --train FOLDER}). Three nodes on
 * loopback, in one process, run a group and lose its node. A class that this run does not use is later
 * loaded slowly from its jar.
 */
final class Training {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final List<NodeName> NODES = List.of(new NodeName("t1"), new NodeName("t2"),
            new NodeName("t3"));
    private static final ResourceId FIRST = new ResourceId("first");
    private static final ResourceId DUMMY = new ResourceId("dummy");

    /** The commands that agents call during a recovery. */
    private static final List<String> COMMANDS = List.of(
            "{\"command\":\"crm_master\",\"arguments\":[\"-l\",\"reboot\",\"-v\",\"5\"],"
                    + "\"environment\":{\"OCF_RESOURCE_INSTANCE\":\"dummy\"}}",
            "{\"command\":\"crm_mon\",\"arguments\":[\"-1X\"]}",
            "{\"command\":\"cibadmin\",\"arguments\":[\"-Q\",\"--xpath\",\"//node\"]}",
            "{\"command\":\"cibadmin\",\"arguments\":[\"-D\",\"-X\",\"<rsc_location id='x'/>\"]}");

    private final SortedMap<NodeName, Daemon> daemons = new TreeMap<>();
    private final SortedMap<NodeName, Path> sockets = new TreeMap<>();

    private Training() {}

    static int run(List<String> args, PrintStream err) {
        if (args.size() != 1) {
            err.println("quorated: --train needs one folder, which it fills and empties");
            return Quorated.USAGE;
        }
        var folder = Path.of(args.getFirst()).toAbsolutePath();
        System.setProperty(RealTime.SEVERAL_NODES, "true");
        var training = new Training();
        try {
            delete(folder);
            readSettings(folder.resolve("read"), new Quorated(err, err));
            training.train(folder);
            return 0;
        } catch (IOException | LogStartFailed | ExecutionException | TimeoutException e) {
            err.println("quorated: training failed: " + e.getMessage());
            return Quorated.REFUSED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Quorated.REFUSED;
        } finally {
            training.close(err);
            delete(folder);
        }
    }

    private void train(Path folder)
            throws IOException, LogStartFailed, InterruptedException, ExecutionException, TimeoutException {
        for (var settings : settings(folder)) {
            sockets.put(settings.node(), settings.folders().socket());
            daemons.put(settings.node(), Daemon.start(settings));
        }
        for (var daemon : daemons.values()) {
            await(daemon, control -> control.state().nodes().keySet().containsAll(NODES));
        }
        for (var daemon : daemons.values()) {
            submit(daemon);
        }
        for (var socket : sockets.values()) {
            ask(socket, "GET /v1/status", "");
            for (var command : COMMANDS) {
                ask(socket, "POST /v1/agent/command", command);
            }
        }
        var any = daemons.values().iterator().next();
        await(any, control -> place(control).isPresent());
        var lost = place(any.control()).orElseThrow();
        var gone = daemons.remove(lost);
        if (gone != null) {
            gone.close();
        }
        var left = daemons.values().iterator().next();
        await(left, control -> place(control).filter(node -> daemons.containsKey(node)).isPresent());
    }

    private static Optional<NodeName> place(Control control) {
        return NODES.stream().filter(
                node -> control.state().resource(DUMMY).on(node).activity() instanceof Activity.Active)
                .findFirst();
    }

    private static void readSettings(Path folder, Quorated quorated) throws IOException {
        if (quorated.run(
                List.of("setup", "--cluster", "training", "--out", folder.toString(), "t=127.0.0.1")) != 0
                || quorated.run(
                        List.of("check", "--settings", folder.resolve("t/quorated.conf").toString())) != 0) {
            throw new IOException("the settings were refused");
        }
    }

    private static List<DaemonSettings> settings(Path folder) throws IOException, InterruptedException {
        var setup = new ClusterSetup(folder.resolve("cluster"));
        var _ = setup.make(new TreeSet<>(NODES));
        var peers = new TreeMap<NodeName, PeerSettings>();
        for (var node : NODES) {
            peers.put(node, new PeerSettings(List.of(freeAddress()), freeAddress(), MemberRole.NODE));
        }
        var all = new ArrayList<DaemonSettings>();
        for (var node : NODES) {
            all.add(new DaemonSettings("training", node, peers,
                    new DaemonSettings.Folders(setup.dataFolder(node),
                            folder.resolve(node + "-run"), folder.resolve(node + "-log"), Program.folder(),
                            Path.of("")),
                    setup.security(node), Tracking.MARKS, new DaemonSettings.Access("", Ports.Wanted.NONE),
                    Optional.empty()));
        }
        return all;
    }

    /** Submits commands. Every node does so, which also exercises forwarding to the leader. */
    private static void submit(Daemon daemon)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        var edit = new Command.EditConfiguration(UUID.randomUUID().toString(), Instant.now(),
                new Origin("train", "train", "train"), "", -1,
                List.of(new ConfigurationEdit.PutResource(dummy(FIRST)),
                        new ConfigurationEdit.PutResource(dummy(DUMMY)),
                        new ConfigurationEdit.PutResource(new Resource.Group(new ResourceId("group"),
                                List.of(FIRST, DUMMY), List.of(), List.of()))));
        var answer = daemon.control().submit(edit, LIMIT).toCompletableFuture().get(LIMIT.toMillis(),
                TimeUnit.MILLISECONDS);
        if (!(answer instanceof Answer.Said)) {
            throw new IOException("the configuration was refused: " + answer);
        }
    }

    private static void ask(Path socket, String call, String body) throws IOException {
        var request = call + " HTTP/1.1\r\nHost: quorate\r\nContent-Length: " + body.length() + "\r\n\r\n"
                + body;
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            channel.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.US_ASCII)));
            if (channel.read(ByteBuffer.allocate(1 << 16)) <= 0) {
                throw new IOException("the API gave no answer");
            }
        }
    }

    private void close(PrintStream err) {
        for (var daemon : daemons.values()) {
            try {
                daemon.close();
            } catch (IOException e) {
                err.println("quorated: training: " + e.getMessage());
            }
        }
    }

    /**
     * An at-least-one resource, so that no guardian is armed. On a busy machine a guardian would kill this
     * process for a lost lease.
     */
    private static Primitive dummy(ResourceId id) {
        var meta = new TreeMap<String, String>();
        meta.put("exclusivity", "at-least-one");
        var interval = new TreeMap<String, String>();
        interval.put("interval", "1s");
        return new Primitive(id, new AgentName("ocf", "quorate", "Dummy"), List.of(),
                List.of(NvSet.of(meta)),
                List.of(new Operation("monitor", interval, NvSet.of(new TreeMap<>()))));
    }

    private interface Condition {

        boolean holds(Control control);
    }

    private static void await(Daemon daemon, Condition condition)
            throws InterruptedException, ExecutionException, TimeoutException {
        var end = Instant.now().plus(LIMIT);
        while (!condition.holds(daemon.control())) {
            var left = Duration.between(Instant.now(), end);
            if (!left.isPositive()) {
                throw new TimeoutException("not within " + LIMIT.toSeconds() + " s");
            }
            var revision = daemon.control().view().revision();
            if (!condition.holds(daemon.control())) {
                var _ = daemon.control().changed(revision, left).toCompletableFuture().get(
                        left.toMillis() + 1000,
                        TimeUnit.MILLISECONDS);
            }
        }
    }

    private static HostPort freeAddress() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return new HostPort("127.0.0.1", socket.getLocalPort());
        }
    }

    private static void delete(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
