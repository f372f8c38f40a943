package org.quorate.watching;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.crmsh.lab.Output;
import org.quorate.crmsh.lab.Relay;

/** Three nodes with the example's web service, a power switch, and the ports for the page and for metrics. */
record WatchedCluster(ClusterUnderTest test, PowerSwitch power) implements AutoCloseable {

    static final int API = 7484;
    static final int METRICS = 7485;
    static final String SERVICE = "http://10.77.0.100/";

    static WatchedCluster start() throws IOException {
        var test = ClusterUnderTest.setUp(List.of("n1", "n2", "n3"), List.of());
        try {
            test.prepareWith(PowerSwitch::install);
            for (var node : test.lab().nodes()) {
                test.cluster().addSetting(node, "api = 0.0.0.0:" + API);
                test.cluster().addSetting(node, "metrics = 0.0.0.0:" + METRICS);
            }
            test.begin();
            try (var poller = test.lab().poll("10.77.0.100", 80)) {
                test.loadWebVip(poller);
            }
            return new WatchedCluster(test, new PowerSwitch(test.lab()));
        } catch (IOException | AssertionError e) {
            test.close();
            throw e;
        }
    }

    void useDefaultDetection() throws IOException {
        crm("-w configure property failure-detection=1s");
        crm("-w configure unset property failure-detection");
    }

    /** Configures an alert that each node writes to a file of its own. */
    void noteAlerts() throws IOException {
        for (var node : test.lab().nodes()) {
            node.exec("sh", "-c", "printf '#!/bin/sh\\necho \"$CRM_alert_kind $CRM_alert_rc "
                    + "$CRM_alert_desc\" >>/run/disk/events\\n' >/run/disk/note; chmod +x /run/disk/note");
        }
        crm("configure alert note /run/disk/note");
    }

    void awaitAlert(List<LabNode> senders, String beginning) {
        test.await("an alert says " + beginning, ClusterUnderTest.RECOVERY, () -> {
            for (var node : senders) {
                if (node.exec("cat", "/run/disk/events").text().lines()
                        .anyMatch(line -> line.startsWith(beginning))) {
                    return true;
                }
            }
            return false;
        });
    }

    /** Opens the node's page through a relay, and types the token. */
    static Relay logIn(ClusterUnderTest test, Browser browser, LabNode node, String token)
            throws IOException {
        var relay = relay(test, node);
        browser.open("https://" + relay.address() + "/");
        test.await("the login has the focus", ClusterUnderTest.RECOVERY,
                () -> browser.evaluate("document.activeElement.id").equals("token"));
        browser.enter(token);
        return relay;
    }

    /** Lets a browser reach the node's page. */
    static Relay relay(ClusterUnderTest test, LabNode node) throws IOException {
        return ((NamespaceLab) test.lab()).relay(node.address(), API);
    }

    /** A file for figures or pictures. */
    static Path result(String name) throws IOException {
        return Files.createDirectories(Path.of("target/watching")).resolve(name);
    }

    /** Runs a command that must succeed, as root on a node. Its words have no spaces. */
    String crm(String line) throws IOException {
        return test.crm(test.another(), line.split(" ", -1)).text();
    }

    String grant(String name, String right) throws IOException {
        return crm("access grant " + name + " " + right).lines().filter(line -> line.startsWith("qt_"))
                .findFirst()
                .orElseThrow();
    }

    /** Runs {@code crm --host} on a machine outside the cluster. */
    Output remotely(String token, LabNode host, String... words) throws IOException {
        var all = new ArrayList<>(List.of("env", "QUORATE_TOKEN=" + token,
                ClusterUnderTest.HOME.resolve("bin/crm").toString(), "--host", host.address()));
        all.addAll(List.of(words));
        return test.lab().client().exec(all, Duration.ofMinutes(3));
    }

    String metrics(LabNode node) throws IOException {
        return test.lab().client()
                .exec("curl", "-s", "--noproxy", "*", "http://" + node.address() + ":" + METRICS + "/metrics")
                .text();
    }

    @Override
    public void close() {
        power.close();
        test.close();
    }
}
