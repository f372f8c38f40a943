package org.quorate.crmsh.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A lab whose nodes are namespaces. One outer {@link NamespaceSet}, the holder, contains the bridge, the
 * memory disks and a nested world per node. The holder's PID 1 exits with this JVM.
 */
public final class NamespaceLab implements Lab {

    /** A folder in memory that all namespace nodes and the client share, like a SAN. */
    public static final Path SHARED = Path.of("/run/shared");

    static final int CLIENT_NUMBER = 200;
    private static final Duration STEP = Duration.ofSeconds(10);

    private final NamespaceSupport.Namespaces isolation;
    private final NamespaceSet holder;
    private final @Nullable LabCgroups cgroups;
    private final List<LabNode> nodes = new ArrayList<>();
    private final NamespaceNode client;

    private NamespaceLab(LabPlan plan, NamespaceSupport.Namespaces isolation, NamespaceSet holder,
            @Nullable LabCgroups cgroups) throws IOException {
        this.cgroups = cgroups;
        this.isolation = isolation;
        this.holder = holder;
        var machines = new ArrayList<MachineNode>();
        var number = 1;
        for (var name : plan.nodes()) {
            var place = new PluggedNode.Place(name, number, disk(plan, name));
            if (plan.machines().contains(name)) {
                machines.add(new MachineNode(this, place, plan.init()));
                nodes.add(machines.getLast());
            } else {
                nodes.add(new NamespaceNode(this, place));
            }
            number++;
        }
        client = new NamespaceNode(this,
                new PluggedNode.Place("client", CLIENT_NUMBER, memoryDisk("client")));
        powerOn(machines, plan.init());
    }

    private void powerOn(List<MachineNode> machines, LabPlan.Init init) throws IOException {
        if (!machines.isEmpty()) {
            new MachineRoom(holder, init).open(isRoot(), machines.stream().map(LabNode::name).toList());
        }
        for (var machine : machines) {
            machine.switchOn();
        }
        client.revive();
        for (var node : nodes) {
            if (node instanceof NamespaceNode) {
                node.revive();
            }
        }
        for (var machine : machines) {
            machine.awaitBoot();
        }
    }

    static NamespaceLab open(LabPlan plan, NamespaceSupport.Namespaces isolation) throws IOException {
        var command = new ArrayList<>(isolation.unshare());
        command.addAll(List.of("sh", "-c", BundledScript.of(Lab.class, "holder.sh")));
        var holder = NamespaceSet.begin("the laboratory", command, 1);
        var cgroups = isolation.asRoot() ? LabCgroups.open().orElse(null) : null;
        try {
            return new NamespaceLab(plan, isolation, holder, cgroups);
        } catch (IOException e) {
            close(holder, cgroups);
            throw e;
        }
    }

    @Override
    public NamespaceSupport isolation() {
        return isolation;
    }

    @Override
    public List<LabNode> nodes() {
        return List.copyOf(nodes);
    }

    @Override
    public LabNode client() {
        return client;
    }

    @Override
    public Poller poll(List<String> program) throws IOException {
        return Poller.start(client.startPiped(program));
    }

    @Override
    public void close() {
        close(holder, cgroups);
    }

    private static void close(NamespaceSet holder, @Nullable LabCgroups cgroups) {
        holder.close();
        try {
            if (cgroups != null) {
                cgroups.remove();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Boots a client with a kernel of its own, at the address after the nodes'. Some must be machines. */
    public MachineNode bootClientMachine() throws IOException {
        var name = "desktop";
        new MachineRoom(holder, LabPlan.Init.LAB).furnish(name);
        var machine = new MachineNode(this, new PluggedNode.Place(name, nodes.size() + 1, memoryDisk(name)),
                LabPlan.Init.LAB);
        machine.revive();
        return machine;
    }

    /** Makes a port of the lab reachable from this machine. */
    public Relay relay(String address, int port) throws IOException {
        return new Relay(client, address, port);
    }

    /** Whether each namespace node has a cgroup v2 tree of its own. That needs root. */
    public boolean hasCgroups() {
        return cgroups != null;
    }

    /** A cgroup for one boot of a node, if the lab has cgroups. */
    Optional<Path> newCgroup(String node) throws IOException {
        return cgroups == null ? Optional.empty() : Optional.of(cgroups.newSubtree(node));
    }

    /** Makes the switch drop every packet. The links keep their carrier. */
    public void beginBlackout() throws IOException {
        atSwitch("link set switch down");
    }

    public void endBlackout() throws IOException {
        atSwitch("link set switch up");
    }

    /**
     * Runs a shell script that must succeed, outside all nodes. It sees the switch, whose port for node N is
     * {@code to-N}, and the memory disk of N at {@code /run/lab/N}. What it does there survives a power loss.
     */
    public void runInHolder(String script) throws IOException {
        Commands.require(holder.enter(isRoot(), List.of("sh", "-ec", script)), STEP);
    }

    /** Translates a path inside the holder for this JVM. */
    public Path seenFromHere(Path inside) {
        return holder.seenFromHere(inside);
    }

    /** Runs a batch of {@code ip} commands in the bridge's namespace. */
    void atSwitch(String... commands) throws IOException {
        var words = holder.enter(isRoot(), List.of("--net"),
                List.of("sh", "-c", "printf '%s\\n' \"$@\" | ip -batch -", "sh"));
        var all = new ArrayList<>(words);
        all.addAll(List.of(commands));
        Commands.require(all, STEP);
    }

    /** Removes a veth pair. The kernel may already have removed it with its node. */
    void unplug(String cable) throws IOException {
        var script = "ip link delete \"$1\" 2>/dev/null || ! ip link show \"$1\" 2>/dev/null";
        Commands.require(holder.enter(isRoot(), List.of("--net"), List.of("sh", "-c", script, "sh", cable)),
                STEP);
    }

    NamespaceSet holder() {
        return holder;
    }

    boolean isRoot() {
        return isolation.asRoot();
    }

    private Path disk(LabPlan plan, String name) throws IOException {
        var disks = plan.disks();
        return disks == null ? memoryDisk(name) : Files.createDirectories(disks.resolve(name));
    }

    private Path memoryDisk(String name) throws IOException {
        var inside = Path.of("/run/lab", name);
        Commands.require(holder.enter(isRoot(), List.of("mkdir", "-p", inside.toString())), STEP);
        return inside;
    }
}
