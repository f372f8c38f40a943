package org.quorate.crmsh.lab;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node that is a nested set of namespaces on the host's kernel. */
public final class NamespaceNode extends PluggedNode {

    private volatile @Nullable NamespaceSet world;
    /** The root of the node's cgroup namespace on the host. Null in a lab without cgroups. */
    private volatile @Nullable Path cgroup;

    NamespaceNode(NamespaceLab lab, Place place) {
        super(lab, place);
    }

    @Override
    public Path seenFromHere(Path inside) {
        return inside.startsWith(DISK)
                ? diskFromHere().resolve(DISK.relativize(inside))
                : world().seenFromHere(inside);
    }

    @Override
    public boolean isAlive() {
        return world != null && world.isAlive();
    }

    /** The program leads a session of its own, as a service does under systemd. */
    @Override
    public LabProcess start(LabCommand command) throws IOException {
        var words = new ArrayList<>(command.words());
        words.addFirst("setsid");
        var builder = Commands.builder(inside(words), command.environment()).redirectErrorStream(true);
        builder.redirectInput(new File("/dev/null"));
        var log = command.log();
        builder.redirectOutput(log == null
                ? ProcessBuilder.Redirect.DISCARD
                : ProcessBuilder.Redirect.appendTo(seenFromHere(log).toFile()));
        return LabProcess.ofWrapper(builder.start());
    }

    /** Starts a program whose standard input and output are pipes to this JVM. */
    Process startPiped(List<String> words) throws IOException {
        return Commands.builder(inside(words), Map.of()).redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    @Override
    public Output exec(List<String> command, Duration limit) throws IOException {
        return Commands.run(inside(command), limit);
    }

    @Override
    public void kill9() throws IOException {
        world().kill();
        world = null;
        lab().unplug(cable());
    }

    @Override
    public void revive() throws IOException {
        if (isAlive()) {
            throw new IOException("node " + name() + " is alive");
        }
        cgroup = lab().newCgroup(name()).orElse(null);
        var begun = begin();
        try {
            lab().atSwitch("link add name " + cable() + " type veth peer name eth0 netns " + begun.init(),
                    "link set " + cable() + " master switch up");
            begun.proceed();
            world = begun;
        } catch (IOException e) {
            begun.close();
            throw e;
        }
    }

    /** Starts a world nested in the lab, as a child of the holder's PID 1. */
    private NamespaceSet begin() throws IOException {
        var command = new ArrayList<>(List.of("unshare"));
        command.addAll(namespaces());
        command.addAll(List.of("--fork", "--kill-child", "--mount-proc", "sh", "-c",
                BundledScript.of(Lab.class, "node.sh"), "sh", name(), place().disk().toString(), address(),
                address6(), cgroup == null ? "-" : "cgroups"));
        return NamespaceSet.begin("node " + name(), inCgroup(lab().holder().enter(lab().isRoot(), command)),
                2);
    }

    @Override
    public void pause() throws IOException {
        signalAll("STOP");
    }

    @Override
    public void resume() throws IOException {
        signalAll("CONT");
    }

    /** Signals twice, to catch children forked during the first round. */
    private void signalAll(String signal) throws IOException {
        for (var round = 0; round < 2; round++) {
            ProcessTree.signal(signal, ProcessTree.inNamespaceOf(world().init()));
        }
    }

    private List<String> inside(List<String> command) {
        return inCgroup(world().enter(lab().isRoot(), namespaces(), command));
    }

    private List<String> namespaces() {
        var namespaces = new ArrayList<>(NamespaceSet.NAMESPACES);
        if (cgroup != null) {
            namespaces.add("--cgroup");
        }
        return namespaces;
    }

    private List<String> inCgroup(List<String> command) {
        return cgroup == null ? command : LabCgroups.within(cgroup, command);
    }

    private NamespaceSet world() {
        if (world == null) {
            throw new IllegalStateException("node " + name() + " is dead");
        }
        return world;
    }
}
