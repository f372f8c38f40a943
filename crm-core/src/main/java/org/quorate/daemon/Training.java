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
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.api.control.ClusterControl.Answer;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.daemon.ports.Ports;
import org.quorate.daemon.process.Program;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.daemon.settings.WatchdogSetting;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.isolation.Guardian;
import org.quorate.membership.HostPort;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.assembly.MemberRole;
import org.quorate.membership.assembly.PeerSettings;
import org.quorate.membership.priority.RealTime;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.model.Constraint;
import org.quorate.model.ResourceId;
import org.quorate.model.Score;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;

/**
 * The training run for the daemon's ahead-of-time cache ({@code quorated --train FOLDER}). Three nodes on
 * loopback, in one process, run a group on their DC. That node is lost, starts again from its log and gets
 * the group back. A class that this run does not use is later loaded slowly from its jar.
 */
final class Training {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final List<NodeName> NODES = List.of(new NodeName("t1"), new NodeName("t2"),
            new NodeName("t3"));
    private static final ResourceId DUMMY = new ResourceId("dummy");
    private static final ResourceId GROUP = new ResourceId("group");
    /** A guardian ends the processes that carry its cluster's name, so two builds must not share one. */
    private static final String CLUSTER = "training-" + ProcessHandle.current().pid();

    /** As the shell sends them. The agent ignores the parameters, but the executor traces what they name. */
    private static final String EDITS = """
            [{"edit": "put-resource", "resource": {"primitive": "first", "agent": "ocf:quorate:Dummy",
               "params": [{"values": {"ip": "192.0.2.1", "pidfile": "/dev/null"}}],
               "ops": [{"op": "monitor", "attributes": {"interval": "1s", "timeout": "20s"}}]},
              "layouts": {"/resource/params/0/extras": {"orders": {"values": ["pidfile", "ip"]}}}},
             {"edit": "put-resource", "resource": {"primitive": "dummy", "agent": "ocf:quorate:Dummy",
               "ops": [{"op": "monitor", "attributes": {"interval": "1s"}}]}},
             {"edit": "put-resource", "resource": {"group": "group", "members": ["first", "dummy"]}},
             {"edit": "set-values", "section": "rscDefaults",
              "values": {"values": {"resource-stickiness": "100"}}}]
            """;
    /** The commands that agents call during a recovery. */
    private static final List<String> COMMANDS = List.of(
            "{\"command\":\"crm_master\",\"arguments\":[\"-l\",\"reboot\",\"-v\",\"5\"],"
                    + "\"environment\":{\"OCF_RESOURCE_INSTANCE\":\"dummy\"}}",
            "{\"command\":\"crm_mon\",\"arguments\":[\"-1X\"]}",
            "{\"command\":\"cibadmin\",\"arguments\":[\"-Q\",\"--xpath\",\"//node\"]}",
            "{\"command\":\"cibadmin\",\"arguments\":[\"-D\",\"-X\",\"<rsc_location id='x'/>\"]}");

    private final SortedMap<NodeName, Daemon> daemons = new TreeMap<>();
    private final SortedMap<NodeName, DaemonSettings> nodes = new TreeMap<>();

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
            endGuardians();
            delete(folder);
        }
    }

    private void train(Path folder)
            throws IOException, LogStartFailed, InterruptedException, ExecutionException, TimeoutException {
        for (var settings : settings(folder)) {
            nodes.put(settings.node(), settings);
            start(settings.node());
        }
        for (var daemon : daemons.values()) {
            await(daemon, control -> control.state().nodes().keySet().containsAll(NODES));
        }
        var home = NODES.stream().filter(node -> daemon(node).leads()).findFirst().orElse(NODES.getFirst());
        for (var daemon : daemons.values()) {
            submit(daemon, home);
        }
        for (var settings : nodes.values()) {
            ask(settings.folders().socket(), "GET /v1/status", "");
            for (var command : COMMANDS) {
                ask(settings.folders().socket(), "POST /v1/agent/command", command);
            }
        }
        await(daemon(home), control -> runs(control, home));
        loseAndRestart(home);
    }

    private void loseAndRestart(NodeName lost)
            throws IOException, LogStartFailed, InterruptedException, ExecutionException, TimeoutException {
        var others = NODES.stream().filter(node -> !node.equals(lost)).toList();
        var witness = daemon(others.getFirst());
        daemon(lost).mute(LIMIT);
        await(witness, control -> others.stream().anyMatch(node -> runs(control, node)));
        Objects.requireNonNull(daemons.remove(lost)).close();
        start(lost);
        await(witness, control -> runs(control, lost)
                && others.stream().noneMatch(node -> runs(control, node)));
    }

    private void start(NodeName node) throws IOException, LogStartFailed {
        daemons.put(node, Daemon.start(Objects.requireNonNull(nodes.get(node)), Guardian::startForTraining));
    }

    private Daemon daemon(NodeName node) {
        return Objects.requireNonNull(daemons.get(node));
    }

    private static boolean runs(Control control, NodeName node) {
        return control.state().resource(DUMMY).on(node).activity() instanceof Activity.Active;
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
            all.add(new DaemonSettings(CLUSTER, node, peers,
                    new DaemonSettings.Folders(setup.dataFolder(node),
                            folder.resolve(node + "-run"), folder.resolve(node + "-log"), Program.folder(),
                            Path.of("")),
                    setup.security(node), Tracking.MARKS, new DaemonSettings.Access("", Ports.Wanted.NONE),
                    new DaemonSettings.Machine(WatchdogSetting.NONE, Optional.empty())));
        }
        return all;
    }

    /** Submits commands. Every node does so, which also exercises forwarding to the leader. */
    private static void submit(Daemon daemon, NodeName home)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        var edits = new ArrayList<>(
                ConfigurationJson.edits(JsonAt.root(Json.read(EDITS.getBytes(StandardCharsets.UTF_8)))));
        edits.add(new ConfigurationEdit.PutConstraint(new Constraint.Location(new ResourceId("home"), GROUP,
                new Constraint.Preference.OfNode(home, Score.INFINITY))));
        var edit = new Command.EditConfiguration(UUID.randomUUID().toString(), Instant.now(),
                new Origin("train", "train", "train"), "", -1,
                edits);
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

    /** All at once, because Ratis takes up to a second to close. */
    private void close(PrintStream err) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            daemons.values().forEach(daemon -> threads.execute(() -> {
                try {
                    daemon.close();
                } catch (IOException e) {
                    err.println("quorated: training: " + e.getMessage());
                }
            }));
        }
    }

    /** They outlive their daemons, and would write to the folder while it is deleted. */
    private static void endGuardians() {
        for (var child : ProcessHandle.current().children().toList()) {
            child.destroyForcibly();
            var _ = child.onExit().completeOnTimeout(child, LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        }
    }

    private interface Condition {

        boolean holds(Control control);
    }

    private static void await(Daemon daemon, Condition condition)
            throws InterruptedException, ExecutionException, TimeoutException {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!condition.holds(daemon.control())) {
            var left = Duration.ofNanos(end - System.nanoTime());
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
