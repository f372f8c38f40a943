package org.quorate.faults;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.crmsh.lab.Output;
import org.quorate.witness.LabWitness;

/**
 * The machines that a storm hits. A node that gets power boots by itself, and a supervisor runs its daemon as
 * systemd would.
 */
abstract sealed class StormCluster implements AutoCloseable permits CanaryCluster, DrbdCluster {

    static final Duration BOOT_LIMIT = Duration.ofMinutes(3);
    private static final Duration LOOK = Duration.ofMillis(100);

    private final ClusterUnderTest test;
    private final NamespaceLab lab;
    private final PowerSwitch power;
    private final List<LabNode> machines = new CopyOnWriteArrayList<>();
    private final List<RoundRecord.Shot> resets = new CopyOnWriteArrayList<>();
    private final Optional<LabWitness> witness;
    private final Thread firmware = Thread.ofPlatform().daemon().name("firmware")
            .unstarted(this::keepBooting);
    private volatile boolean hasEnded;
    private Supplier<List<String>> dataCheck = List::of;

    StormCluster(ClusterUnderTest test, StormShape shape) throws IOException {
        this.test = test;
        lab = (NamespaceLab) test.lab();
        power = new PowerSwitch(lab);
        var kind = shape.witness();
        witness = kind.isEmpty() ? Optional.empty() : Optional.of(LabWitness.open(test, kind.get()));
    }

    /** Boots the node if it has power and has not booted yet. The lab's lock keeps the power on meanwhile. */
    abstract void bootIfDue(LabNode node) throws IOException;

    abstract boolean hasBooted(LabNode node);

    /** The whole text of the trace "signs" or "daemons". */
    abstract String trace(String name) throws IOException;

    abstract List<RoundRecord.Heartbeat> wire() throws IOException;

    /** What is wrong with these resources now. */
    abstract List<String> unhealthy(List<String> wanted) throws IOException;

    /** Sets what finds the faults of a real server's data, once all resources run. */
    void checkDataWith(Supplier<List<String>> check) {
        dataCheck = check;
    }

    List<String> faultsOfTheData() {
        return dataCheck.get();
    }

    /** Boots a machine whose settings are in place, now and after each power loss. */
    void add(LabNode node) throws IOException {
        boot(node);
        machines.add(node);
        if (machines.size() == lab.nodes().size()) {
            firmware.start();
        }
    }

    /** Turns a machine off for good, if it was added. */
    void remove(LabNode node) throws IOException {
        synchronized (lab) {
            if (machines.remove(node)) {
                node.kill9();
            }
        }
    }

    private void keepBooting() {
        while (!hasEnded) {
            for (var node : machines) {
                try {
                    boot(node);
                } catch (IOException | IllegalStateException e) {
                    ProgressPrinter.say(node.name() + " did not boot: " + e.getMessage());
                }
            }
            Lasting.atLeast(LOOK);
        }
    }

    private void boot(LabNode node) throws IOException {
        synchronized (lab) {
            if (!hasEnded) {
                bootIfDue(node);
            }
        }
    }

    /** Turns a node on that its watchdog has reset at that moment. */
    void rebootAfterReset(LabNode node, long moment) throws IOException {
        resets.add(new RoundRecord.Shot(node.name(), moment, RoundRecord.Shot.Means.WATCHDOG));
        powerOn(node);
    }

    LabWitness witness() {
        return witness.orElseThrow();
    }

    /** Adds the shape's witness, if it has one, and returns what went wrong. */
    List<String> addWitness() throws IOException {
        return witness.isEmpty()
                ? List.of()
                : Stream.of(witness().add()).filter(said -> !said.succeeded()).map(Output::text).toList();
    }

    /** What keeps the witness from fencing either node. */
    List<String> unwitnessed() {
        if (witness.isEmpty()) {
            return List.of();
        }
        var said = call(lab.node("n2"), Duration.ofSeconds(20), "/v1/cluster/witness");
        return said.succeeded()
                && LabWitness.servesBoth(JsonAt.root(Json.read(said.text().getBytes(StandardCharsets.UTF_8))))
                        ? List.of()
                        : List.of("the witness does not serve both nodes");
    }

    ClusterUnderTest test() {
        return test;
    }

    NamespaceLab lab() {
        return lab;
    }

    /** The nodes, and the newcomer once it has its settings. */
    List<LabNode> machines() {
        return List.copyOf(machines);
    }

    /** A node's data folder, as the lab's holder sees it. */
    static String data(LabNode node) {
        return "/run/lab/" + node.name() + "/quorate/data";
    }

    void powerOn(LabNode node) throws IOException {
        synchronized (lab) {
            if (!node.isAlive()) {
                node.revive();
            }
        }
    }

    /** Types a command on a node. A node that is off, or a command that hangs, gives a failed result. */
    Output type(LabNode node, Duration limit, List<String> words) {
        var command = new ArrayList<>(List.of("env", "QUORATE_SETTINGS=" + settings(node),
                "PATH=" + ClusterUnderTest.HOME.resolve("bin") + ":/usr/sbin:/usr/bin:/sbin:/bin", "timeout",
                "--signal=KILL", Long.toString(limit.toSeconds())));
        environment(node).forEach((name, value) -> command.add(1, name + "=" + value));
        command.addAll(words);
        try {
            return node.exec(command, limit.multipliedBy(2));
        } catch (IOException | IllegalStateException e) {
            return new Output(-1, String.valueOf(e.getMessage()));
        }
    }

    static Map<String, String> environment(LabNode node) {
        return node instanceof MachineNode ? MachineNode.FOR_JAVA : Map.of();
    }

    Path settings(LabNode node) {
        return test.cluster().folder(node).resolve("quorated.conf");
    }

    /** Calls the node's API with curl. Options such as {@code --data} follow the path. */
    Output call(LabNode node, Duration limit, String path, String... options) {
        var words = new ArrayList<>(List.of("curl", "--silent", "--fail-with-body", "--unix-socket",
                "/run/quorate/quorate.sock", "http://q" + path));
        words.addAll(List.of(options));
        return type(node, limit, words);
    }

    /** Empty for a node that is off. */
    String logOf(String node) {
        return logOf(lab.node(node));
    }

    private String logOf(LabNode node) {
        var said = type(node, Duration.ofSeconds(10), List.of("cat", "/run/disk/quorated.log"));
        return said.succeeded() ? said.text() : "";
    }

    /** A value that the round has set never changes. */
    Detections detections(StormRound round) {
        var logs = machines.stream()
                .filter(node -> !round.machine().has(StormMachine.Trait.NO_REAL_TIME)
                        && !round.has(Blow.Kind.CLOCK_STEP, node.name()))
                .map(this::logOf).collect(Collectors.joining("\n"));
        return Detections.read(round.machine().detection(), logs,
                Instant.now().minus(Micros.now(), ChronoUnit.MICROS));
    }

    List<RoundRecord.Shot> shots() {
        return Stream.concat(resets.stream(),
                power.shots().stream()
                        .map(shot -> new RoundRecord.Shot(shot.node(), shot.begunNanos() / 1000)))
                .toList();
    }

    /** Copies the traces and each node's logs. */
    void keep(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (var name : List.of("signs", "daemons")) {
            Files.writeString(folder.resolve(name), trace(name));
        }
        for (var node : machines) {
            lab.runInHolder("cd /run/lab/" + node.name() + "; cat ./*.log >'" + folder + "/"
                    + node.name() + ".log'");
            Files.writeString(folder.resolve(node.name() + "-end.txt"), type(node, Duration.ofSeconds(10),
                    List.of("sh", "-c", "cat /run/quorate/guardian.log; crm status")).text());
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (lab) {
            hasEnded = true;
            power.close();
            test.close();
            if (witness.isPresent()) {
                witness().close();
            }
        }
    }
}
