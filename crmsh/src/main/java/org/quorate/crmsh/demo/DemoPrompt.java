package org.quorate.crmsh.demo;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import org.quorate.crmsh.lab.LabNode;

/**
 * Runs an interactive {@code crm} on the demo cluster and waits for it. Like the cluster, it dies with this
 * process (PR_SET_PDEATHSIG).
 */
final class DemoPrompt {

    private static final int SIGINT = 2;
    private static final MemorySegment IGNORE = MemorySegment.ofAddress(1);

    private DemoPrompt() {}

    /** The node on which the prompt runs. */
    static LabNode node(LabCluster cluster) {
        return cluster.shellNodes().getFirst();
    }

    static void open(LabCluster cluster) throws IOException {
        var node = node(cluster);
        var builder = new ProcessBuilder(List.of("setpriv", "--pdeathsig", "KILL", "--",
                cluster.home().resolve("bin/crm").toString())).inheritIO();
        builder.environment().put("QUORATE_SOCKET", cluster.socket(node).toString());
        var crm = builder.start();
        // Ctrl-C belongs to the prompt. Children inherit ignored signals, so ignore it only now.
        var before = setInterruptAction(IGNORE);
        try {
            crm.waitFor();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            crm.destroy();
        } finally {
            setInterruptAction(before);
        }
    }

    /** Calls signal(2) and returns the previous action. */
    @SuppressWarnings("restricted")
    private static MemorySegment setInterruptAction(MemorySegment action) throws IOException {
        var linker = Linker.nativeLinker();
        try {
            var function = linker.downcallHandle(linker.defaultLookup().findOrThrow("signal"),
                    FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
            return (MemorySegment) function.invokeExact(SIGINT, action);
        } catch (Throwable e) {
            throw new IOException("cannot set the Ctrl-C handler", e);
        }
    }
}
