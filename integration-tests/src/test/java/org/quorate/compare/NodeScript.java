package org.quorate.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;

/** Runs shell text in a node. It must succeed, and its output is returned. */
final class NodeScript {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private NodeScript() {}

    static String run(LabNode node, String script, String... arguments) throws IOException {
        var words = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        words.addAll(List.of(arguments));
        var output = node.exec(words, LIMIT);
        if (!output.succeeded()) {
            throw new IOException(node.name() + ": exit " + output.exit() + " of '"
                    + script.lines().findFirst().orElse("") + "': " + output.text().strip());
        }
        return output.text().strip();
    }

    static String runBundled(LabNode node, String name, String... arguments) throws IOException {
        return run(node, BundledScript.of(Stack.class, name), arguments);
    }

    /** The pids of the cluster software, as the node sees them. */
    static String[] daemons(LabNode node) throws IOException {
        return runBundled(node, "daemons.sh").lines().toArray(String[]::new);
    }
}
