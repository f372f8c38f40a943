package org.quorate.witness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.crmsh.lab.Output;

/** The witness of a lab's pair, and its faults. They outlast a node's reboot. */
public sealed interface LabWitness extends AutoCloseable {

    /** Makes a {@code disk}, or starts the {@link ObjectServer} of that name. */
    static LabWitness open(ClusterUnderTest test, String kind) throws IOException {
        if (!kind.equals("disk")) {
            var server = ObjectServer.valueOf(kind.toUpperCase(Locale.ROOT));
            return new Store(test, server, server.startIn(test));
        }
        var disk = new Disk(test, test.node("n1") instanceof MachineNode
                ? Optional.empty()
                : Optional.of(LoopDisk.blank(Path.of("target"), 512)));
        disk.recover();
        return disk;
    }

    /** Types {@code crm cluster witness add} on n1. */
    Output add() throws IOException;

    /** Takes the witness from one node. */
    void hideFrom(LabNode node) throws IOException;

    void showTo(LabNode node) throws IOException;

    /** Takes it from both. A server stands still, and so completes its requests late. */
    void fail() throws IOException;

    void recover() throws IOException;

    @Override
    void close() throws IOException;

    /** Whether a reply of {@code /v1/cluster/witness} says that both have submitted, and have no trouble. */
    static boolean servesBoth(JsonAt said) {
        return said.list("nodes", node -> node.flag("submitted", false) && !node.has("trouble"))
                .equals(List.of(true, true));
    }

    /** A loop device, or else the disk that virtual machines share. */
    record Disk(ClusterUnderTest test, Optional<LoopDisk> loop) implements LabWitness {

        /** A link to the disk, so that a node can lose it. */
        private static final Path LINK = Path.of("/run/disk/witness");

        @Override
        public Output add() throws IOException {
            return test.cluster().crm(test.node("n1"), "cluster", "witness", "add", LINK.toString());
        }

        @Override
        public void hideFrom(LabNode node) throws IOException {
            link(node, "/dev/gone");
        }

        @Override
        public void showTo(LabNode node) throws IOException {
            link(node, loop.map(LoopDisk::device).orElse(MachineNode.SHARED_DISK));
        }

        private synchronized void link(LabNode node, String target) throws IOException {
            var link = node.seenFromHere(LINK);
            Files.move(Files.createSymbolicLink(link.resolveSibling("witness.new"), Path.of(target)), link,
                    StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void fail() throws IOException {
            for (var node : test.lab().nodes()) {
                hideFrom(node);
            }
        }

        @Override
        public void recover() throws IOException {
            for (var node : test.lab().nodes()) {
                showTo(node);
            }
        }

        @Override
        public void close() throws IOException {
            if (loop.isPresent()) {
                loop.get().close();
                Files.delete(loop.get().file());
            }
        }
    }

    /** Its process ends with the lab. */
    record Store(ClusterUnderTest test, ObjectServer server, LabProcess process) implements LabWitness {

        @Override
        public Output add() throws IOException {
            return server.addTo(test, ObjectServer.KEY);
        }

        @Override
        public void hideFrom(LabNode node) throws IOException {
            atSwitch("table bridge witness_%s { chain lost { type filter hook forward priority 0;"
                    .formatted(node.name())
                    + " iifname to-%s tcp dport %d drop; }; }".formatted(node.name(), server.port()));
        }

        @Override
        public void showTo(LabNode node) throws IOException {
            atSwitch("delete table bridge witness_" + node.name());
        }

        private void atSwitch(String rules) throws IOException {
            ((NamespaceLab) test.lab()).runInHolder("echo '" + rules + "' | nft -f -");
        }

        @Override
        public void fail() throws IOException {
            process.signal("STOP");
        }

        @Override
        public void recover() throws IOException {
            process.signal("CONT");
        }

        @Override
        public void close() {}
    }
}
