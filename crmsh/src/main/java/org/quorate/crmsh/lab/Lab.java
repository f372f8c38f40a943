package org.quorate.crmsh.lab;

import java.io.IOException;
import java.util.List;

/**
 * A few nodes and a client on one network. All their processes, links and memory disks disappear when the
 * lab is closed or this JVM exits, even by SIGKILL. Only {@link LabNode#exec}, {@link LabNode#start} and
 * the {@link Poller} are thread-safe.
 */
public sealed interface Lab extends AutoCloseable permits NamespaceLab, LoopbackLab {

    /** Detects the isolation that this host allows. It takes milliseconds and changes nothing. */
    static NamespaceSupport detect() {
        return NamespaceSupport.detect();
    }

    /**
     * Opens a namespace lab if the host allows it, and a loopback lab otherwise.
     *
     * @throws IOException with the failed step and the system's error; nothing is left running
     * @throws IOException saying which step failed and what the system answered; nothing is left running
     */
    static Lab open(LabPlan plan) throws IOException {
        return switch (detect()) {
            case NamespaceSupport.Namespaces namespaces -> NamespaceLab.open(plan, namespaces);
            case NamespaceSupport.LoopbackOnly loopback when plan.machines().isEmpty() ->
                LoopbackLab.open(plan, loopback);
            case NamespaceSupport.LoopbackOnly(var reason) ->
                throw new IOException("machines with a kernel of their own need namespaces; " + reason);
        };
    }

    /** How this lab's nodes are separated from the host. */
    NamespaceSupport isolation();

    /** The nodes, in the plan's order. */
    List<LabNode> nodes();

    /** The node of that name; throws IllegalArgumentException if the plan has none. */
    default LabNode node(String name) {
        return nodes().stream().filter(node -> node.name().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no node " + name + " in this lab"));
    }

    /** A host on the same network, outside the cluster, for running clients. */
    LabNode client();

    /** Probes {@code http://address:port/} from the client every 10 ms until the poller is closed. */
    default Poller poll(String address, int port) throws IOException {
        return poll(Poller.command(address, port));
    }

    /** Polls with a custom client, which must print its answers as {@code poller.pl} does. */
    Poller poll(List<String> client) throws IOException;

    /** Kills everything in the lab and waits up to 10 s for it to disappear. */
    @Override
    void close();
}
