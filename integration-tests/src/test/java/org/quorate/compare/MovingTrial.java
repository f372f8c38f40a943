package org.quorate.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.AnsweredClient;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.ManualPage;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.Poller;

/**
 * {@code ./verify --moving}: types docs/start/moving.md beside Debian's Pacemaker and keepalived, while a
 * client calls. The nodes have no systemd, so a {@code systemctl} line sends the signal that the unit would.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MovingTrial {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final List<String> NODES = List.of("n1", "n2");
    /** What the page calls /root. */
    private static final String FOLDER = "/run/disk/";

    private static final String KNOWN_BY_A_FILE = """
            primitive marker ocf:heartbeat:Dummy
            location marker-home marker 10: n1
            """;
    /** A second start would touch the file. */
    private static final String MARKED = "stat --format=%y ";
    private static final String OF_PACEMAKER = "/run/resource-agents/Dummy-marker.state";

    private final Map<String, LabProcess> running = new HashMap<>();
    private Lab lab;
    private Stack quorate;
    private Stack pacemaker;

    @BeforeEach
    void startQuorate() throws IOException {
        lab = Lab.open(LabPlan.of("n1", "n2"));
        ComparedService.NGINX.install(lab, Path.of(""));
        pacemaker = Stack.Product.PACEMAKER.setUp(lab);
        quorate = Stack.Product.QUORATE.setUp(lab);
        for (var node : lab.nodes()) {
            NodeScript.runBundled(node, "pacemaker-folders.sh");
            running.put(node.name() + " quorated", quorate.start(node));
        }
        awaitSettled(quorate);
        type(new ManualPage.Step("n1", "quorate configure property failure-detection=2s"));
    }

    @AfterEach
    void end() {
        lab.close();
    }

    private void awaitSettled(Stack stack) {
        Awaitility.await().atMost(LIMIT).pollInterval(Duration.ofMillis(300))
                .until(() -> stack.isSettled(lab.nodes()));
    }

    private String type(ManualPage.Step step) throws IOException {
        var node = lab.node(step.node());
        var words = List.of(step.command().split(" ", -1));
        if (!words.getFirst().equals("systemctl")) {
            return NodeScript.run(node, "home=$1; quorate() { \"$home/bin/crm\" --settings " + FOLDER
                    + "quorate/quorated.conf \"$@\"; }; export "
                    + "HOME=/run/home; " + step.command().replace("/root/", FOLDER),
                    ClusterUnderTest.HOME.toString());
        }
        var unit = words.contains("pacemaker") ? "pacemaker" : words.getLast();
        if (words.contains("enable")) {
            running.put(node.name() + " " + unit, unit.equals("pacemaker")
                    ? pacemaker.start(node)
                    : node.start(
                            LabCommand.of("keepalived", "--dont-fork", "--vrrp", "--config-id", node.name(),
                                    "--use-file", FOLDER + node.name() + ".conf")));
        } else if (words.contains("kill")) {
            var signal = words.get(2).substring("--signal=".length());
            NodeScript.run(node, "kill -$1 $(cat /run/keepalived.pid /run/vrrp.pid)", signal);
            if (signal.equals("KILL")) {
                assertThat(process(node, unit).waitFor(LIMIT)).isPresent();
            }
        } else {
            var process = process(node, unit);
            if (process.waitFor(Duration.ZERO).isEmpty()) {
                process.signal("TERM");
            }
            assertThat(process.waitFor(LIMIT)).as("%s", step).isPresent();
        }
        return "";
    }

    private LabProcess process(LabNode node, String unit) {
        return Objects.requireNonNull(running.get(node.name() + " " + unit));
    }

    private void typePage(String heading) throws IOException {
        for (var step : ManualPage.steps("start/moving.md", heading, NODES)) {
            type(step);
        }
    }

    private Poller served() throws IOException {
        return AnsweredClient.start(lab, Poller.command(ComparedService.ADDRESS, 80, PATIENCE), LIMIT);
    }

    private void assertManaged(String resource) throws IOException {
        assertThat(type(new ManualPage.Step("n1", "quorate cluster wait; quorate resource locate " + resource
                + "; quorate status"))).contains("running on: n1").doesNotContainIgnoringCase("maintenance");
    }

    @Test
    void fromPacemakerAndBack() throws IOException {
        for (var node : NODES) {
            type(new ManualPage.Step(node, "systemctl enable --now corosync pacemaker"));
        }
        awaitSettled(pacemaker);
        Files.writeString(lab.node("n1").seenFromHere(Path.of(FOLDER, "web.crm")),
                ComparedService.NGINX.configuration(Stack.Product.PACEMAKER) + "location first service 10: "
                        + "n1\n" + KNOWN_BY_A_FILE);
        type(new ManualPage.Step("n1", "crm -F configure load update /root/web.crm"));
        var poller = served();
        var pid = NodeScript.run(lab.node("n1"), "cat /run/server.pid");
        awaitSettled(pacemaker);
        var marked = NodeScript.run(lab.node("n1"), MARKED + OF_PACEMAKER);
        long begun = System.nanoTime();

        typePage("From Pacemaker");
        assertManaged("server");
        // The file would be gone after a reboot.
        NodeScript.run(lab.node("n1"), "rm " + OF_PACEMAKER);
        typePage("Back to Pacemaker");
        awaitSettled(pacemaker);

        assertThat(NodeScript.run(lab.node("n1"), "crm_mon -1")).containsPattern("server.*Started n1\n?")
                .doesNotContain("unmanaged");
        assertThat(NodeScript.run(lab.node("n1"), "cat /run/server.pid")).isEqualTo(pid);
        assertThat(NodeScript.run(lab.node("n1"), MARKED + OF_PACEMAKER)).isEqualTo(marked);
        assertThat(poller.since(begun)).isNotEmpty().filteredOn(answer -> !answer.ok()).isEmpty();
    }

    @Test
    void fromKeepalivedAndBack() throws IOException {
        var conf = BundledScript.of(Stack.class, "/org/quorate/keepalived/address.conf");
        for (var node : lab.nodes()) {
            for (var name : NODES) {
                Files.writeString(node.seenFromHere(Path.of(FOLDER, name + ".conf")), conf);
            }
            NodeScript.run(node, "nginx -c /run/shared/nginx.conf");
            type(new ManualPage.Step(node.name(), "systemctl enable --now keepalived"));
        }
        var poller = served();
        long begun = System.nanoTime();

        typePage("From keepalived");
        assertManaged("web");

        assertThat(poller.since(begun)).isNotEmpty().filteredOn(answer -> !answer.ok()).isEmpty();

        typePage("Back to keepalived");
        long back = System.nanoTime();
        Awaitility.await("keepalived "
                + "serves").atMost(LIMIT).until(() -> poller.longestOutageSince(back).isPresent());
    }
}
