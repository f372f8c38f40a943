package org.quorate.crmsh.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * One machine of the lab. Its methods fail with an IOException that names the step and the system's answer.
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

    /** Runs a short command to its end, 30 s at most, output and errors together. */
    default Output exec(String... command) throws IOException {
        return exec(List.of(command), Duration.ofSeconds(30));
    }

    /** Runs a command to its end; one that runs longer is killed and reported by an IOException. */
    Output exec(List<String> command, Duration limit) throws IOException;

    /** Power off: every process of the node dies at once by SIGKILL, then its link goes. The disk stays. */
    void kill9() throws IOException;

    /** Power on after {@link #kill9()}: the same name, address and disk, no processes. */
    void revive() throws IOException;

    /** Takes the link down at the switch's side: the node sees its own end without carrier. */
    void cutLink() throws IOException;

    void healLink() throws IOException;

    /** Silently drops this node's packets to the other. The opposite direction still works. */
    void cutTowards(LabNode other) throws IOException;

    void healTowards(LabNode other) throws IOException;

    /** Pauses every process of the node with SIGSTOP. */
    void pause() throws IOException;

    void resume() throws IOException;
}
