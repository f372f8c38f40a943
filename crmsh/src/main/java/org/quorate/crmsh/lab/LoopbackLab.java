package org.quorate.crmsh.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A lab whose nodes are host processes on loopback addresses. Links and addresses cannot change. */
public final class LoopbackLab implements Lab {

    private final NamespaceSupport isolation;
    private final List<LabNode> nodes = new ArrayList<>();
    private final LoopbackNode client;
    /** Removes the disks on request or when this JVM exits. Null if the disks are to be kept. */
    private final @Nullable Janitor janitor;

    private LoopbackLab(LabPlan plan, NamespaceSupport isolation) throws IOException {
        this.isolation = isolation;
        var chosen = plan.disks();
        var disks = chosen == null ? Files.createTempDirectory("quorate-lab-") : chosen;
        janitor = chosen == null ? new Janitor(disks) : null;
        var number = 1;
        for (var name : plan.nodes()) {
            nodes.add(new LoopbackNode(name, number, Files.createDirectories(disks.resolve(name))));
            number++;
        }
        client = new LoopbackNode("client", NamespaceLab.CLIENT_NUMBER,
                Files.createDirectories(disks.resolve("client")));
    }

    static LoopbackLab open(LabPlan plan, NamespaceSupport isolation) throws IOException {
        return new LoopbackLab(plan, isolation);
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
        return Poller.start(Commands.builder(program, Map.of())
                .redirectError(ProcessBuilder.Redirect.DISCARD).start());
    }

    @Override
    public void close() {
        try {
            for (var node : nodes) {
                node.kill9();
            }
            client.kill9();
            if (janitor != null) {
                janitor.removeNow();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
