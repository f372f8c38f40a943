package org.quorate.crmsh.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A node with a link to the lab's bridge and a disk in the lab's holder. */
abstract sealed class PluggedNode implements LabNode permits NamespaceNode, MachineNode {

    /** The path of the disk inside a node. */
    static final Path DISK = Path.of("/run/disk");
    /** An unused MAC address. Packets sent to it are silently lost. */
    private static final String NOWHERE = "02:00:00:00:00:fe";

    /** @param disk the node's disk as the lab's holder sees it */
    record Place(String name, int number, Path disk) {}

    private final NamespaceLab lab;
    private final Place place;

    PluggedNode(NamespaceLab lab, Place place) {
        this.lab = lab;
        this.place = place;
    }

    NamespaceLab lab() {
        return lab;
    }

    Place place() {
        return place;
    }

    @Override
    public String name() {
        return place.name();
    }

    @Override
    public String address() {
        return "10.77.0." + place.number();
    }

    /** The node's IPv6 address on the same link. */
    public String address6() {
        return "fd77::" + place.number();
    }

    @Override
    public Path disk() {
        return DISK;
    }

    /** The disk's path for this JVM. It stays valid while the node is dead. */
    Path diskFromHere() {
        return lab.holder().seenFromHere(place.disk());
    }

    /** The name of the node's link at the switch. */
    String cable() {
        return "to-" + name();
    }

    @Override
    public void cutLink() throws IOException {
        lab.atSwitch("link set " + cable() + " down");
    }

    /** A dead node boots with a sound cable. */
    @Override
    public void healLink() throws IOException {
        if (isAlive()) {
            lab.atSwitch("link set " + cable() + " up");
        }
    }

    @Override
    public void cutTowards(LabNode other) throws IOException {
        if (!isAlive()) {
            return;
        }
        var target = (PluggedNode) other;
        atNode("neighbour replace " + target.address() + " lladdr " + NOWHERE + " dev eth0 nud permanent",
                "neighbour replace " + target.address6() + " lladdr " + NOWHERE + " dev eth0 nud permanent");
    }

    /** Adds each entry before deleting it, because this node may have started after the cut. */
    @Override
    public void healTowards(LabNode other) throws IOException {
        if (!isAlive()) {
            return;
        }
        cutTowards(other);
        var target = (PluggedNode) other;
        atNode("neighbour delete " + target.address() + " dev eth0",
                "neighbour delete " + target.address6() + " dev eth0");
    }

    /** Runs a batch of {@code ip} commands in the node. */
    private void atNode(String... commands) throws IOException {
        var script = String.join("\n", commands);
        var output = exec(List.of("sh", "-c", "printf '%s\\n' \"$1\" | ip -batch -", "sh", script),
                Duration.ofSeconds(10));
        if (!output.succeeded()) {
            throw new IOException("ip on " + name() + " ended with " + output.exit() + ": "
                    + output.text().strip());
        }
    }
}
