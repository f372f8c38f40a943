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
import org.quorate.crmsh.lab.Poller;
import org.quorate.faults.RoundRecord.Shot;

/**
 * MySQL on DRBD in two virtual machines, while a client inserts rows. As in config-examples, they have an
 * arbiter and watchdogs, or are a pair with fence devices or a witness. Each node keeps its traces on its
 * own disk.
 */
final class DatabaseCluster extends StormCluster {

    private static final List<String> PROGRAMS = List.of("unit.pl", "database.pl", "boot-database.sh");
    private static final Duration CALL = Duration.ofSeconds(20);

    private final StormShape shape;
    private final MysqlDrbd example = new MysqlDrbd(ClusterUnderTest.HOME);
    private final Poller writer;
    private final Map<LabNode, LabProcess> supervisors = new ConcurrentHashMap<>();
    /** It dates the resets, because the firmware is busy for seconds while it boots the other machine. */
    private final ScheduledExecutorService onlooker = Executors.newSingleThreadScheduledExecutor();
    private final Map<LabNode, Long> foundReset = new ConcurrentHashMap<>();

    DatabaseCluster(StormShape shape) throws IOException {
        super(ClusterUnderTest.setUp(
                LabPlan.of(shape.voters().toArray(String[]::new)).withMachines("n1", "n2"),
                shape.arbiters()), shape);
        this.shape = shape;
        writer = example.poll(lab());
        var _ = onlooker.scheduleWithFixedDelay(() -> lab().nodes().stream().filter(DatabaseCluster::isReset)
                .forEach(node -> foundReset.putIfAbsent(node, Micros.now())), 0, 100, TimeUnit.MILLISECONDS);
    }

    /** Creates the database, and boots the nodes. */
    void switchOn() throws IOException {
        example.install(lab());
        if (shape != StormShape.FENCED_PAIR) {
            MysqlDrbd.enableWatchdogs(test().cluster());
        }
        for (var node : lab().nodes()) {
            for (var program : PROGRAMS) {
                Files.writeString(file(node, program), BundledScript.of(DatabaseCluster.class, program));
            }
            Files.writeString(
                    Files.createDirectories(file(node, "quorate/data")).resolve("failure-detection"),
                    detection());
            example.prepare(node);
        }
        example.makeDatabase(lab());
        for (var node : lab().nodes()) {
            add(node);
        }
    }

    private static String detection() {
        return StormMachine.OF_A_DATABASE.detection() / Micros.SECOND + "s";
    }

    /** The examples' resources, as a file on n2. */
    String configuration() throws IOException {
        var node = lab().node("n2");
        Files.writeString(file(node, "storm.crm"),
                (shape == StormShape.FENCED_PAIR ? PowerSwitch.inThePairsExample() : "")
                        + Files.readString(node.seenFromHere(example.writeTo(node)))
                        + "property failure-detection=" + detection() + "\n");
        return node.disk().resolve("storm.crm").toString();
    }

    boolean hasServed() {
        return writer.good() > 0;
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
            example.prepare(node);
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

    private static Path file(LabNode node, String name) {
        return node.seenFromHere(node.disk().resolve(name));
    }

    @Override
    String trace(String name) throws IOException {
        var whole = new StringBuilder();
        for (var node : lab().nodes()) {
            var text = Files.exists(file(node, name))
                    ? Files.readString(file(node, name), StandardCharsets.ISO_8859_1)
                    : "";
            whole.append(text, 0, text.lastIndexOf('\n') + 1);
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
        if (wrong.isEmpty()) {
            faultOfTheData().ifPresent(wrong::add);
        }
        return wrong;
    }

    private Optional<String> faultOfTheData() {
        var serving = writer.last().filter(Poller.Answer::ok).map(answer -> lab().node(answer.text()));
        try {
            if (serving.isEmpty() || !MysqlDrbd.isInSync((MachineNode) serving.get())) {
                return Optional.of("the client's rows do not reach both disks");
            }
            var cib = call(serving.get(), CALL, "/v1/cib");
            if (!cib.succeeded() || cib.text().contains("drbd-fence-by-handler")) {
                return Optional.of("DRBD still bans the promotion of a disk");
            }
            return Optional.of(MysqlDrbd.missingUpTo(lab(), writer.good())).filter(rows -> !rows.isEmpty())
                    .map(rows -> rows.size() + " acknowledged rows are lost, from row " + rows.getFirst());
        } catch (IOException | IllegalStateException e) {
            return Optional.of("the database cannot be checked: " + e.getMessage());
        }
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

    String summary() {
        long resets = shots().stream().filter(shot -> shot.means() == Shot.Means.WATCHDOG).count();
        return "acknowledged rows: " + writer.good() + ", fencings: " + (shots().size() - resets)
                + ", resets: " + resets;
    }

    @Override
    public void close() throws IOException {
        onlooker.shutdownNow();
        writer.close();
        super.close();
    }
}
