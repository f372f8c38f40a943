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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.machines.DatabaseRig;

/** Two virtual machines with DRBD, and perhaps an arbiter. Each node keeps its traces on its own disk. */
final class DrbdCluster extends StormCluster {

    private static final Duration CALL = Duration.ofSeconds(20);
    private static final List<String> PROGRAMS = List.of("unit.pl", "database.pl", "boot-database.sh");

    private final ClusterUnderTest.Preparation preparation;
    private final Map<LabNode, LabProcess> supervisors = new ConcurrentHashMap<>();
    /** It dates the resets, because the firmware is busy for seconds while it boots the other machine. */
    private final ScheduledExecutorService onlooker = Executors.newSingleThreadScheduledExecutor();
    private final Map<LabNode, Long> foundReset = new ConcurrentHashMap<>();

    /** @param preparation runs on each node after each boot */
    DrbdCluster(StormShape shape, LabPlan.Init init, ClusterUnderTest.Preparation preparation)
            throws IOException {
        super(ClusterUnderTest.setUp(new LabPlan(shape.voters(), shape.dataNodes(), null, init),
                shape.arbiters()), shape);
        this.preparation = preparation;
        var _ = onlooker.scheduleWithFixedDelay(() -> lab().nodes().stream().filter(DrbdCluster::isReset)
                .forEach(node -> foundReset.putIfAbsent(node, Micros.now())), 0, 100, TimeUnit.MILLISECONDS);
    }

    /**
     * Creates the database, and boots the nodes. As in config-examples, they have an arbiter and watchdogs,
     * or are a pair with fence devices or a witness.
     */
    void bootWith(DatabaseRig database, StormShape shape) throws IOException {
        checkDataWith(() -> faultOfTheData(database).stream().toList());
        if (shape != StormShape.FENCED_PAIR) {
            MysqlDrbd.enableWatchdogs(test().cluster());
        }
        database.create();
        bootAll();
    }

    /** The database's resources, as a file on n2. */
    String configuration(DatabaseRig database, StormShape shape) throws IOException {
        var node = lab().node("n2");
        Files.writeString(file(node, "storm.crm"),
                (shape == StormShape.FENCED_PAIR ? PowerSwitch.inThePairsExample() : "")
                        + database.configuration() + "property failure-detection=" + detection() + "\n");
        return node.disk().resolve("storm.crm").toString();
    }

    private Optional<String> faultOfTheData(DatabaseRig database) {
        try {
            if (!database.isServingFromBothDisks()) {
                return Optional.of("the client's rows do not reach both disks");
            }
            var cib = call(database.serving(), CALL, "/v1/cib");
            if (!cib.succeeded() || cib.text().contains(DatabaseRig.BAN)) {
                return Optional.of("DRBD still bans the promotion of a disk");
            }
            return Optional.of(database.lostRows()).filter(rows -> !rows.isEmpty())
                    .map(rows -> rows.size() + " acknowledged rows are lost, from row " + rows.getFirst());
        } catch (IOException | IllegalStateException e) {
            return Optional.of("the database cannot be checked: " + e.getMessage());
        }
    }

    void bootAll() throws IOException {
        for (var node : lab().nodes()) {
            for (var program : PROGRAMS) {
                Files.writeString(file(node, program), BundledScript.of(DrbdCluster.class, program));
            }
            Files.writeString(
                    Files.createDirectories(file(node, "quorate/data")).resolve("failure-detection"),
                    detection());
            add(node);
        }
    }

    static String detection() {
        return StormMachine.OF_A_DATABASE.detection() / Micros.SECOND + "s";
    }

    private static boolean isReset(LabNode node) {
        return !node.isAlive() && node instanceof MachineNode machine
                && machine.kernelLog().stream().anyMatch(line -> line.contains(ClusterUnderTest.RESET));
    }

    @Override
    void bootIfDue(LabNode node) throws IOException {
        if (isReset(node)) {
            rebootAfterReset(node, foundReset.getOrDefault(node, Micros.now()));
            foundReset.remove(node);
        }
        if (node.isAlive() && !hasBooted(node)) {
            preparation.prepare(node);
            PowerSwitch.install(node);
            long zero = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()) - Micros.now();
            supervisors.put(node,
                    node.start(LabCommand.of("sh", node.disk() + "/boot-database.sh", node.name(),
                            ClusterUnderTest.HOME.toString(), Long.toString(zero))
                            .withEnvironment(environment(node))
                            .loggingTo(node.disk().resolve("boot.log"))));
        }
    }

    @Override
    boolean hasBooted(LabNode node) {
        var supervisor = supervisors.get(node);
        return supervisor != null && supervisor.isAlive();
    }

    static Path file(LabNode node, String name) {
        return node.seenFromHere(node.disk().resolve(name));
    }

    @Override
    String trace(String name) throws IOException {
        var whole = new StringBuilder();
        for (var node : lab().nodes()) {
            var text = Files.exists(file(node, name))
                    ? Files.readString(file(node, name), StandardCharsets.ISO_8859_1)
                    : "";
            whole.append(Sign.wholeLines(text));
        }
        return whole.toString();
    }

    /** The judges need heartbeats only for resources that move after the plain takeover wait. */
    @Override
    List<RoundRecord.Heartbeat> wire() {
        return List.of();
    }

    @Override
    List<String> unhealthy(List<String> wanted) throws IOException {
        long lately = Micros.now() - NoHarmJudge.GONE;
        var wrong = new ArrayList<>(HealingJudge.objections(wanted,
                Sign.read(trace("signs")).stream().filter(sign -> sign.at() >= lately).toList()));
        if (trace("kernel.log").contains("Split-Brain")) {
            wrong.add("DRBD has found a split brain");
        }
        return wrong;
    }

    /** The console also has what a kernel said when no program of its machine could run any more. */
    @Override
    void keep(Path folder) throws IOException {
        super.keep(folder);
        for (var node : lab().nodes()) {
            if (node instanceof MachineNode machine) {
                Files.write(folder.resolve(node.name() + "-console.txt"), machine.kernelLog());
            }
        }
    }

    @Override
    public void close() throws IOException {
        onlooker.shutdownNow();
        super.close();
    }
}
