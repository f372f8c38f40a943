package org.quorate.crmsh.demo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.ApiClient;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.LoopbackNode;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.NamespaceSupport;
import org.quorate.crmsh.lab.Output;
import org.quorate.status.ClusterStatus;

/**
 * A cluster of real {@code quorated} processes, one per lab node. A node's settings, keys and data are in the
 * folder {@code quorate} on its disk. Its log file is next to that folder, and its sockets are in its run
 * folder.
 */
public final class LabCluster {

    private static final Duration SETUP_LIMIT = Duration.ofSeconds(60);
    private static final Duration COMMAND_LIMIT = Duration.ofSeconds(60);
    private static final Duration STATUS_LIMIT = Duration.ofSeconds(2);
    private static final int PORT = 7480;
    /** An unusual port, to avoid other services on the loopback interface. */
    private static final int LOOPBACK_PORT = 17480;

    /**
     * The settings for the set-up.
     *
     * @param home the distribution, {@code target/quorate} of a checkout
     * @param arbiters the lab nodes that only vote
     */
    public record Plan(String cluster, Path home, List<String> arbiters, Security security) {

        public Plan {
            home = home.toAbsolutePath().normalize();
            arbiters = List.copyOf(arbiters);
        }
    }

    /** How nodes authenticate each other. */
    public enum Security {
        TLS, INSECURE
    }

    private final Lab lab;
    private final Plan plan;
    private final Map<String, LabProcess> daemons = new TreeMap<>();

    private LabCluster(Lab lab, Plan plan) {
        this.lab = lab;
        this.plan = plan;
    }

    /** Runs {@code quorated setup} and copies each node's folder to that node. */
    public static LabCluster setUp(Lab lab, Plan plan) throws IOException {
        var cluster = new LabCluster(lab, plan);
        cluster.setUp();
        return cluster;
    }

    public Lab lab() {
        return lab;
    }

    public Path home() {
        return plan.home();
    }

    private void setUp() throws IOException {
        var made = lab.client().disk().resolve("cluster");
        var words = new ArrayList<>(List.of(program("quorated"), "setup", "--cluster", plan.cluster(),
                "--out",
                made.toString(), "--run", isOnLoopback() ? loopback(LoopbackNode.RUN) : "/run/quorate",
                "--log",
                isOnLoopback() ? loopback("quorated.log") : log(lab.nodes().getFirst()).toString(), "--port",
                Integer.toString(isOnLoopback() ? LOOPBACK_PORT : PORT)));
        if (plan.security() == Security.INSECURE) {
            words.add("--insecure");
        }
        for (var node : lab.nodes()) {
            if (plan.arbiters().contains(node.name())) {
                words.add("--arbiter");
            }
            words.add(node.name() + "=" + node.address());
        }
        var output = lab.client().exec(words, SETUP_LIMIT);
        if (!output.succeeded()) {
            throw new IOException(
                    "quorated setup exited with " + output.exit() + ": " + output.text().strip());
        }
        var here = lab.client().seenFromHere(made);
        for (var node : lab.nodes()) {
            copy(here.resolve(node.name()), node.seenFromHere(folder(node)));
        }
    }

    /**
     * The path of a file on a loopback node's disk. {@code quorated setup} replaces {@code %n} with the node
     * name.
     */
    private String loopback(String file) {
        return lab.client().disk().resolveSibling("%n").resolve(file).toString();
    }

    private boolean isOnLoopback() {
        return switch (lab.isolation()) {
            case NamespaceSupport.Namespaces _ -> false;
            case NamespaceSupport.LoopbackOnly _ -> true;
        };
    }

    private String program(String name) {
        return plan.home().resolve("bin").resolve(name).toString();
    }

    /** The folder with a node's settings, keys and data, as a path inside the node. */
    public Path folder(LabNode node) {
        return node.disk().resolve("quorate");
    }

    /** Adds a line to a node's settings, for the next start of its daemon. */
    public void addSetting(LabNode node, String line) throws IOException {
        Files.writeString(node.seenFromHere(folder(node).resolve("quorated.conf")), line + "\n",
                StandardOpenOption.APPEND);
    }

    /** The daemon's log file, as a path inside the node. Restarts append to it. */
    public Path log(LabNode node) {
        return node.disk().resolve("quorated.log");
    }

    /** The daemon's socket, as a path for this JVM. It may not exist yet. */
    public Path socket(LabNode node) {
        var run = isOnLoopback() ? node.disk().resolve(LoopbackNode.RUN) : Path.of("/run/quorate");
        return node.seenFromHere(run).resolve("quorate.sock");
    }

    /** Starts a node's daemon without waiting for it. */
    public LabProcess startDaemon(LabNode node) throws IOException {
        return startDaemon(node, environment(node));
    }

    private static Map<String, String> environment(LabNode node) {
        return node instanceof MachineNode ? MachineNode.FOR_JAVA : Map.of();
    }

    public LabProcess startDaemon(LabNode node, Map<String, String> environment) throws IOException {
        var daemon = node.start(LabCommand
                .of(program("quorated"), "run", "--settings",
                        folder(node).resolve("quorated.conf").toString())
                .withEnvironment(environment).loggingTo(log(node)));
        daemons.put(node.name(), daemon);
        return daemon;
    }

    /** The daemon started last on a node. */
    public LabProcess daemon(LabNode node) {
        var daemon = daemons.get(node.name());
        if (daemon == null) {
            throw new IllegalStateException("no daemon was started on " + node.name());
        }
        return daemon;
    }

    public boolean isUp(LabNode node) {
        var daemon = daemons.get(node.name());
        return node.isAlive() && daemon != null && daemon.isAlive();
    }

    /** The nodes whose daemons run, in the lab's order. */
    public List<LabNode> up() {
        return lab.nodes().stream().filter(this::isUp).toList();
    }

    /** Like {@link #up}, with virtual machines last, because commands take seconds there. */
    public List<LabNode> shellNodes() {
        return up().stream().sorted(Comparator.comparing(MachineNode.class::isInstance)).toList();
    }

    /** Runs {@code crm} on that node. */
    public Output crm(LabNode node, String... words) throws IOException {
        return crm(node, Map.of(), List.of(words));
    }

    public Output crm(LabNode node, Map<String, String> variables, List<String> words) throws IOException {
        var command = new ArrayList<>(
                List.of("env", "QUORATE_SETTINGS=" + folder(node).resolve("quorated.conf")));
        environment(node).forEach((name, value) -> command.add(name + "=" + value));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.add(program("crm"));
        command.addAll(words);
        return node.exec(command, COMMAND_LIMIT);
    }

    /** The status from that node, or empty if its daemon does not answer. */
    public Optional<JsonAt> status(LabNode node) {
        return isUp(node) ? get(node, "/v1/status") : Optional.empty();
    }

    /** The status from the first daemon that answers. */
    public Optional<JsonAt> status() {
        return up().stream().flatMap(node -> status(node).stream()).findFirst();
    }

    /** A virtual machine's socket is out of reach. It is asked from inside only if there is no other node. */
    public Optional<JsonAt> get(LabNode node, String path) {
        if (lab.nodes().stream().allMatch(MachineNode.class::isInstance)) {
            return getInside(node, path);
        }
        try (var api = new ApiClient(socket(node))) {
            return api.get(path, STATUS_LIMIT) instanceof CallResult.Done(var body)
                    ? Optional.of(body)
                    : Optional.empty();
        }
    }

    private static Optional<JsonAt> getInside(LabNode node, String path) {
        try {
            var output = node.exec("perl", "-e", BundledScript.of(LabCluster.class, "get.pl"), "--", path);
            return output.succeeded()
                    ? Optional.of(JsonAt.root(Json.read(output.text().getBytes(StandardCharsets.UTF_8))))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** The last lines of a node's log, for error messages. */
    public String logTail(LabNode node, int lines) {
        try {
            var all = Files.readAllLines(node.seenFromHere(log(node)));
            return String.join("\n", all.subList(Math.max(0, all.size() - lines), all.size()));
        } catch (IOException _) {
            return "(no log)";
        }
    }

    /** The node that runs a resource, as the cluster sees it. */
    public Optional<LabNode> runsOn(String resource) {
        return status().flatMap(status -> placeOf(status, resource)).map(lab::node);
    }

    public static Optional<String> placeOf(JsonAt status, String resource) {
        return status.as(ClusterStatus.class).resource(resource)
                .flatMap(each -> each.nodes().stream().findFirst());
    }

    private static void copy(Path from, Path target) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                var copied = target.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copied);
                } else {
                    Files.copy(file, copied, java.nio.file.StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    /** The distribution this JVM was started from; empty when it was not started by one. */
    public static Optional<Path> homeOfThisProgram() {
        @Nullable
        String home = System.getProperty("quorate.home");
        return home == null || home.isEmpty() ? Optional.empty() : Optional.of(Path.of(home).normalize());
    }
}
