package org.quorate.crmsh.lab;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes a lab.
 *
 * @param nodes 1 to 9 short host names
 * @param machines the nodes that need their own kernel, for DRBD, a watchdog or a power switch
 * @param disks the host folder with one subfolder per node, or null for disks in memory
 * @param init the machines' PID 1
 */
public record LabPlan(List<String> nodes, List<String> machines, @Nullable Path disks, Init init) {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,11}");

    /** A virtual machine's PID 1. */
    public enum Init {
        /** Runs only the lab's commands, and boots fastest. */
        LAB,
        /** Runs systemd with D-Bus, and starts none of the host's units. */
        SYSTEMD
    }

    public LabPlan(List<String> nodes, List<String> machines, @Nullable Path disks) {
        this(nodes, machines, disks, Init.LAB);
    }

    public LabPlan {
        nodes = List.copyOf(nodes);
        machines = List.copyOf(machines);
        if (nodes.isEmpty() || nodes.size() > 9 || new HashSet<>(nodes).size() != nodes.size()) {
            throw new IllegalArgumentException("a lab has 1 to 9 nodes of different names: " + nodes);
        }
        for (var name : nodes) {
            if (!NAME.matcher(name).matches() || name.equals("client")) {
                throw new IllegalArgumentException("not a node name for a lab: " + name);
            }
        }
        if (!nodes.containsAll(machines)) {
            throw new IllegalArgumentException("machines that are not nodes: " + machines + " of " + nodes);
        }
    }

    /** Nodes with disks in memory. */
    public static LabPlan of(String... nodes) {
        return new LabPlan(List.of(nodes), List.of(), null);
    }

    /** The same nodes with their disks in a folder that outlives the lab. */
    public LabPlan withDisksUnder(Path folder) {
        return new LabPlan(nodes, machines, folder.toAbsolutePath(), init);
    }

    /** A copy in which the named nodes have their own kernel. */
    public LabPlan withMachines(String... names) {
        return new LabPlan(nodes, List.of(names), disks, init);
    }

    /** What the host must have installed for the machines. */
    public List<Installed> needs() {
        return machines.isEmpty() ? List.of() : MachineRoom.needs(init);
    }

    /** A copy in which the machines run systemd. */
    public LabPlan withSystemd() {
        return new LabPlan(nodes, machines, disks, Init.SYSTEMD);
    }
}
