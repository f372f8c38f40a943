package org.quorate.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.quorate.crmsh.lab.LabNode;

/**
 * A control group in which a node can make no process and no thread. It is below this JVM's own group, and
 * has only that node's processes. Under cgroup v2 the JVM's own group would have to hand the controller down,
 * which a group with processes cannot.
 */
final class ProcessLimit implements AutoCloseable {

    static final String NEEDS = "running out of processes needs the controller pids of cgroup v1";
    private static final Path ROOT = Path.of("/sys/fs/cgroup/pids");
    private static final String MEMBERS = "cgroup.procs";

    private final Path group;

    ProcessLimit() throws IOException {
        group = Files.createTempDirectory(ownGroup().orElseThrow(() -> new IOException(NEEDS)),
                "quorate-storm-");
    }

    /** Whether this host can play the round. */
    static boolean allows(StormRound round) throws IOException {
        return !round.tells(Lie.NO_PROCESSES) || ownGroup().isPresent();
    }

    private static Optional<Path> ownGroup() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream().map(line -> line.split(":", 3))
                .filter(fields -> fields[1].equals("pids")).map(fields -> Path.of(ROOT + fields[2]))
                .filter(Files::isWritable).findFirst();
    }

    /** The second pass takes the children that were forked during the first. */
    void impose(LabNode node) throws IOException {
        var namespace = Files.readSymbolicLink(node.seenFromHere(Path.of("/proc/1/ns/pid")));
        Files.writeString(group.resolve("pids.max"), "0");
        for (int pass = 0; pass < 2; pass++) {
            ProcessHandle.allProcesses().map(process -> Long.toString(process.pid()))
                    .filter(pid -> isIn(namespace, pid)).forEach(pid -> move(pid, group));
        }
        if (members().isEmpty()) {
            throw new IOException("no process of " + node.name() + " could be limited");
        }
    }

    private static boolean isIn(Path namespace, String pid) {
        try {
            return Files.readSymbolicLink(Path.of("/proc", pid, "ns/pid")).equals(namespace);
        } catch (IOException _) {
            return false;
        }
    }

    private static void move(String pid, Path target) {
        try {
            Files.writeString(target.resolve(MEMBERS), pid);
        } catch (IOException _) {
            // It has ended.
        }
    }

    private List<String> members() throws IOException {
        return Files.readAllLines(group.resolve(MEMBERS));
    }

    void lift() throws IOException {
        Files.writeString(group.resolve("pids.max"), "max");
    }

    @Override
    public void close() {
        Awaitility.await("the removal of " + group).atMost(Duration.ofSeconds(30)).ignoreExceptions()
                .until(() -> {
                    members().forEach(pid -> move(pid, group.resolve("..")));
                    return Files.deleteIfExists(group);
                });
    }
}
