package org.quorate.crmsh.lab;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node that is a nested set of namespaces on the host's kernel. */
public final class NamespaceNode extends PluggedNode {

    private @Nullable NamespaceSet world;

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

    @Override
    public LabProcess start(LabCommand command) throws IOException {
        var builder = Commands.builder(inside(command.words()), command.environment())
                .redirectErrorStream(true);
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
        var begun = lab().beginNode(name(),
                List.of(name(), place().disk().toString(), address(), address6()));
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
        return world().enter(lab().isRoot(), command);
    }

    private NamespaceSet world() {
        if (world == null) {
            throw new IllegalStateException("node " + name() + " is dead");
        }
        return world;
    }
}
