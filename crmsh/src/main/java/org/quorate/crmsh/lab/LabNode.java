package org.quorate.crmsh.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * One machine of the lab. Its methods fail with an IOException that names the step and the system's error.
 */
public sealed interface LabNode permits PluggedNode, LoopbackNode {

    /** The node's name. With namespaces it is also its host name ({@code uname -n}). */
    String name();

    /** IPv4 address on the lab's network: 10.77.0.N in namespaces, 127.77.0.N on loopback. */
    String address();

    /** The folder that survives {@link #kill9()}, as a path that is valid inside the node. */
    Path disk();

    /** Translates a path inside the node for this JVM. {@link #disk()} is reachable even on a dead node. */
    Path seenFromHere(Path inside);

    boolean isAlive();

    /** Starts a long-running program; it lives until it ends, the node dies or the lab closes. */
    LabProcess start(LabCommand command) throws IOException;

    /** Runs a command with a 30 s timeout. The output combines stdout and stderr. */
    default Output exec(String... command) throws IOException {
        return exec(List.of(command), Duration.ofSeconds(30));
    }

    /** Runs a command to completion. On timeout it kills the command and throws an IOException. */
    Output exec(List<String> command, Duration limit) throws IOException;

    /**
     * Simulates a power cut: kills all the node's processes at once with SIGKILL, then removes its link. The
     * disk survives.
     */
    void kill9() throws IOException;

    /** Powers the node on after {@link #kill9()}, with the same name, address and disk, and no processes. */
    void revive() throws IOException;

    /** Takes the link down at the switch, so that the node's interface loses its carrier. */
    void cutLink() throws IOException;

    void healLink() throws IOException;

    /** Silently drops this node's packets to the other. The opposite direction still works. */
    void cutTowards(LabNode other) throws IOException;

    void healTowards(LabNode other) throws IOException;

    /** Pauses every process of the node with SIGSTOP. */
    void pause() throws IOException;

    void resume() throws IOException;
}
