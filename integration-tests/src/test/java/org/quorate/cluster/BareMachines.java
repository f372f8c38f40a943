package org.quorate.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.Output;

/** Machines in namespaces that have the programs and none of their files, and a root shell on each. */
final class BareMachines implements AutoCloseable {

    static final Duration LIMIT = Duration.ofMinutes(2);
    static final String CALM = "crm configure property failure-detection=3s";
    static final String KILL = "kill -9 $(cat /run/quorate/quorated.lock)";

    private final Lab lab;

    BareMachines(String... names) throws IOException {
        lab = Lab.open(LabPlan.of(names));
        for (var node : lab.nodes()) {
            must(node.name(), BundledScript.of(JoinIT.class, "own-folders.sh"));
        }
    }

    LabNode node(String name) {
        return lab.node(name);
    }

    static List<String> joinLines(String output) {
        return output.lines().map(String::strip).filter(line -> line.startsWith("crm cluster "
                + "join ")).toList();
    }

    String joinLine(String madeOn) throws IOException {
        return joinLines(must(madeOn, "crm cluster token")).getFirst();
    }

    Output type(String node, String line) throws IOException {
        return lab.node(node).exec(List.of("env", "HOME=/run", "sh", "-c", "PATH=$1/bin:$PATH; "
                + "shift; " + line, "sh",
                ClusterUnderTest.HOME.toString()), LIMIT);
    }

    String must(String node, String line) throws IOException {
        var output = type(node, line);
        if (!output.succeeded()) {
            var logs = new StringBuilder();
            for (var each : lab.nodes()) {
                logs.append("\n--- ").append(each.name()).append('\n')
                        .append(type(each.name(), "tail -n 20 /var/log/quorate/quorated.log").text());
            }
            throw new AssertionError(node + ": " + line + ": " + output.text() + logs);
        }
        return output.text();
    }

    /** Repeats a line until it succeeds. It gives up before {@link #LIMIT}, so a failure has the logs. */
    String eventually(String node, String line) throws IOException {
        return must(node, "end=$(($(date +%s) + 100)); for _ in $(seq 150); do said=$(exec 2>&1; " + line
                + ") && echo \"$said\" && exit; [ $(date +%s) -lt $end ] || break; sleep 0.2; done; "
                + "echo \"$said\"; exit 1");
    }

    @Override
    public void close() {
        lab.close();
    }
}
