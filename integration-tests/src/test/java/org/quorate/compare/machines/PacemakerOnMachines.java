package org.quorate.compare.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.compare.Stack;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.MachineNode;

/**
 * Debian's Pacemaker with its default timing, and sbd for the watchdog and the disk. The node arb runs only
 * Corosync. It shares the host's kernel, so sbd never runs there.
 */
final class PacemakerOnMachines implements MachineStack {

    /** Twice the timeout in Debian's /etc/default/sbd, as sbd(8) advises. */
    private static final String SBD_CONFIGURATION = "property stonith-watchdog-timeout=10s\n";

    /** The node with more resources wins a duel. */
    private static final String DISK_CONFIGURATION = """
            primitive sbd stonith:external/sbd params sbd_device=%s
            rsc_defaults priority=1
            property priority-fencing-delay=15s
            """.formatted(MachineNode.SHARED_DISK);

    /** Probes on a node without Pacemaker would block every start. */
    private static final String ONLY_VOTES = "location only-votes /./ resource-discovery=never -inf: arb\n";

    private final Lab lab;
    private final Stack stack;
    private final Protection protection;

    PacemakerOnMachines(Lab lab, Protection protection) throws IOException {
        this.lab = lab;
        this.protection = protection;
        stack = Stack.Product.PACEMAKER.setUp(lab);
        if (protection == Protection.DISK) {
            run(lab.node("n1"), "sbd", "-d", MachineNode.SHARED_DISK, "create");
        }
    }

    @Override
    public LabProcess start(LabNode node) throws IOException {
        run(node, "sh", "-c", BundledScript.of(Stack.class, "pacemaker-folders.sh"));
        var command = node instanceof MachineNode
                ? LabCommand.of("sh", "-c",
                        BundledScript.of(MachineStack.class, "pacemaker-machine.sh")
                                + BundledScript.of(Stack.class, "pacemaker.sh"),
                        "sh", ClusterUnderTest.HOME.toString(),
                        protection == Protection.DEVICE ? "-" : "sbd",
                        protection == Protection.DISK ? MachineNode.SHARED_DISK : "")
                : LabCommand.of("corosync", "-f", "-c", node.disk().resolve("corosync.conf").toString());
        return node.start(command.loggingTo(node.disk().resolve("corosync.log")));
    }

    @Override
    public void load(String example) throws IOException {
        var node = lab.node("n1");
        var file = node.disk().resolve("load.crm");
        // Corosync has named the nodes.
        Files.writeString(node.seenFromHere(file),
                example.replaceAll("(?m)^node .*$", "") + switch (protection) {
                    case WATCHDOG -> ONLY_VOTES + SBD_CONFIGURATION;
                    case DEVICE -> ONLY_VOTES + Protection.DEVICE_CONFIGURATION;
                    case DISK -> DISK_CONFIGURATION;
                });
        var output = stack.crm(node, "--force", "configure", "load", "update", file.toString());
        if (!output.succeeded()) {
            throw new IOException("crmsh did not load the example: " + output.text().strip());
        }
    }

    @Override
    public void setProperty(String name, String value) throws IOException {
        run(lab.node("n1"), "crm_attribute", "--name", name, "--update", value);
    }

    @Override
    public boolean isSettled() throws IOException {
        return stack.isSettled(List.of(lab.node("n1"), lab.node("n2")));
    }

    @Override
    public boolean hasLost(LabNode machine) throws IOException {
        if (protection == Protection.DISK) {
            return false;
        }
        var said = lab.node("arb").exec("corosync-quorumtool", "-l").text();
        return said.contains(" arb ") && !said.contains(" " + machine.name());
    }

    private static void run(LabNode node, String... command) throws IOException {
        var output = node.exec(command);
        if (!output.succeeded()) {
            throw new IOException(command[0] + " failed on " + node.name() + ": " + output.text().strip());
        }
    }
}
