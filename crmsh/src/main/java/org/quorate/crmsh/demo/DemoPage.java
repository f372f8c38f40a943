package org.quorate.crmsh.demo;

import java.io.IOException;
import org.quorate.crmsh.lab.NamespaceLab;

/** Lets a browser on this machine open the page of the demo's cluster, on the node of the prompt. */
final class DemoPage {

    /** An unusual port, because a lab without namespaces shares this machine's. */
    private static final int PORT = 17_484;

    private DemoPage() {}

    /** Call this before the daemons start. */
    static void turnOn(LabCluster cluster) throws IOException {
        for (var node : cluster.lab().nodes()) {
            cluster.addSetting(node, "api = " + node.address() + ":" + PORT);
        }
    }

    /** The address, with a token that may operate. It works until this process ends. */
    static String address(LabCluster cluster) throws IOException {
        var node = DemoPrompt.node(cluster);
        var granted = cluster.crm(node, "access", "grant", "demo", "operate");
        var token = granted.text().lines().filter(line -> line.startsWith("qt_")).findFirst()
                .orElseThrow(() -> new IOException("no token for the page: " + granted.text().strip()));
        return "https://" + (cluster.lab() instanceof NamespaceLab lab
                ? lab.relay(node.address(), PORT).address()
                : node.address() + ":" + PORT) + "/#token=" + token;
    }
}
