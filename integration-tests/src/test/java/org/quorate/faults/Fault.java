package org.quorate.faults;

import java.io.IOException;
import java.util.List;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/** A fault that is injected into a node and later healed. */
sealed interface Fault permits NetworkFault, ProcessFault, DiskFault, ClockJump {

    void strike(ClusterUnderTest test, LabNode victim) throws IOException;

    /** Removes the fault. The node can then become a member again, once its daemon runs. */
    void heal(ClusterUnderTest test, LabNode victim) throws IOException;

    static List<LabNode> others(ClusterUnderTest test, LabNode victim) {
        // The peer in a pair may be off only for a moment, and must be reachable afterwards.
        boolean isPair = test.lab().nodes().size() == 2;
        return test.lab().nodes().stream().filter(node -> !node.equals(victim) && (isPair || node.isAlive()))
                .toList();
    }

    /** Runs a script and throws if it fails. */
    static String sh(LabNode node, String script) throws IOException {
        var output = node.exec("sh", "-c", script);
        if (!output.succeeded()) {
            throw new IOException("on " + node.name() + ": " + script + ": " + output.text().strip());
        }
        return output.text();
    }
}
