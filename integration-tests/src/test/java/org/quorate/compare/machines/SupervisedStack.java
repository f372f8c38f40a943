package org.quorate.compare.machines;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.machines.DatabaseRig;

/** Runs a {@link DatabaseRig} under either product, with a power switch. It restarts what is down. */
final class SupervisedStack implements AutoCloseable {

    /** What MariaDB logs at each start. */
    static final String STARTED = "ready for connections";

    private static final Duration LIMIT = Duration.ofMinutes(5);
    /** Each look at a machine takes time from it. */
    private static final Duration SLOW_POLL = Duration.ofSeconds(1);
    private static final String SERVER_LOG = "mariadb.log";

    private final Lab lab;
    private final MachineStack stack;
    private final Path logs;
    private final Map<LabNode, LabProcess> daemons = new HashMap<>();
    private final List<String> foundOff = new ArrayList<>();
    private final PowerSwitch power;
    private final DatabaseRig database;

    /** @param logs the folder that gets the logs of all nodes */
    SupervisedStack(Lab lab, MachineStack stack, Path logs) throws IOException {
        this.lab = lab;
        this.stack = stack;
        this.logs = Files.createDirectories(logs);
        try (var earlier = Files.list(logs)) {
            for (var file : earlier.toList()) {
                Files.delete(file);
            }
        }
        power = new PowerSwitch(lab);
        database = new DatabaseRig(lab);
    }

    /** Creates the database and waits until it serves. */
    void begin(Map<String, String> properties) throws IOException {
        database.create();
        for (var node : lab.nodes()) {
            equip(node);
        }
        await("the cluster has formed", SLOW_POLL, () -> startWhatIsDown() && stack.isSettled());
        for (var property : properties.entrySet()) {
            stack.setProperty(property.getKey(), property.getValue());
        }
        var node = lab.nodes().getFirst();
        stack.load(database.configuration().replace(" datadir=",
                " log=" + node.disk().resolve(SERVER_LOG) + " datadir="));
        mend();
        if (countInServerLogs(STARTED) == 0) {
            throw new IOException("MariaDB does not write " + SERVER_LOG + ", which shows a crash recovery");
        }
    }

    private static void equip(LabNode node) throws IOException {
        PowerSwitch.install(node);
        Files.writeString(node.seenFromHere(node.disk().resolve(SERVER_LOG)), "", StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    Lab lab() {
        return lab;
    }

    MachineStack stack() {
        return stack;
    }

    DatabaseRig database() {
        return database;
    }

    PowerSwitch power() {
        return power;
    }

    LabProcess daemon(LabNode node) {
        return Objects.requireNonNull(daemons.get(node));
    }

    /** The nodes that were found without power since the last call, once for each time. */
    List<String> takeFoundOff() {
        var found = new ArrayList<>(foundOff);
        lab.nodes().stream().filter(node -> !node.isAlive()).map(LabNode::name).forEach(found::add);
        foundOff.clear();
        return found;
    }

    /** Boots and starts what is down, as an operator and systemd would. Returns whether all was up. */
    boolean startWhatIsDown() throws IOException {
        boolean wasUp = true;
        for (var node : lab.nodes()) {
            if (!node.isAlive()) {
                foundOff.add(node.name());
                keepKernelLog(node);
                node.revive();
                DatabaseRig.prepare(node);
                equip(node);
                daemons.remove(node);
            }
            if (!daemons.containsKey(node) || !daemon(node).isAlive()) {
                daemons.put(node, stack.start(node));
                wasUp = false;
            }
        }
        return wasUp;
    }

    /** Starts what is down, until rows are written to both disks and the cluster has settled. */
    void mend() throws IOException {
        await("the database serves from both disks, and the cluster has settled", SLOW_POLL,
                () -> startWhatIsDown() && database.isServingFromBothDisks() && stack.isSettled()
                        && database.isServing());
    }

    /** How often MariaDB has logged these words, on both machines together. */
    long countInServerLogs(String words) throws IOException {
        long count = 0;
        for (var machine : database.machines()) {
            count += Files.readAllLines(machine.seenFromHere(machine.disk().resolve(SERVER_LOG)),
                    StandardCharsets.ISO_8859_1).stream().filter(line -> line.contains(words)).count();
        }
        return count;
    }

    void await(String what, Duration poll, Callable<Boolean> condition) throws IOException {
        try {
            Awaitility.await().dontCatchUncaughtExceptions().pollInSameThread().pollInterval(poll)
                    .pollDelay(Duration.ZERO).atMost(LIMIT).until(condition);
        } catch (ConditionTimeoutException e) {
            throw new IOException("waited " + LIMIT.toMinutes() + " minutes in vain until " + what, e);
        }
    }

    private void keepKernelLog(LabNode node) throws IOException {
        if (node instanceof MachineNode machine) {
            Files.write(logs.resolve(node.name() + "-kernel.log"), machine.kernelLog(),
                    StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    /** Keeps the logs. The lab stays open. */
    @Override
    public void close() throws IOException {
        database.close();
        power.close();
        for (var node : lab.nodes()) {
            keepKernelLog(node);
            try (var files = Files.newDirectoryStream(node.seenFromHere(node.disk()), "*.log")) {
                for (var file : files) {
                    Files.copy(file, logs.resolve(node.name() + "-" + file.getFileName()),
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }
}
