package org.quorate.cluster;

import java.util.ArrayList;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.quorate.crmsh.lab.LabNode;

/** Tests the Pacemaker commands with which agents call their node's daemon. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AgentCommandsIT {

    private ClusterUnderTest test;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.ofThree();
    }

    @AfterAll
    void end() {
        test.close();
    }

    /** Runs a shell line on a node, with the helper commands in the PATH. */
    private String sh(LabNode node, String line) throws IOException {
        var output = node.exec("env",
                "PATH=" + ClusterUnderTest.HOME.resolve("lib/helpers") + ":/usr/sbin:/usr/bin:/sbin:/bin",
                "sh",
                "-c", line);
        assertThat(output.exit()).as("%s: %s", line, output.text()).isZero();
        return output.text();
    }

    private Map<String, String> attributes(String node) {
        return test.status().list("nodes", each -> each).stream()
                .filter(each -> each.text("node").equals(node)).findFirst().orElseThrow().texts("transient");
    }

    @Test
    void anAgentSetsItsPromotionScoreOnStartAndDeletesItOnStop() throws IOException {
        var first = test.lab().nodes().getFirst();
        test.crm(first, "configure", "primitive", "s", "ocf:quorate:Stateful");
        test.awaitView("s runs", ClusterUnderTest.RECOVERY,
                view -> view.places().containsKey("s") && view.isSettled());
        var active = test.active("s");

        assertThat(attributes(active.name())).isEqualTo(Map.of("master-s", "5"));
        assertThat(sh(first, "crm_resource --locate -r s"))
                .isEqualTo("resource s is running on: " + active.name() + "\n");

        test.crm(first, "resource", "stop", "s");
        test.awaitSettled();
        assertThat(attributes(active.name())).isEmpty();
    }

    @Test
    void anAttributeIsVisibleLocallyAtOnceAndReachesOtherNodes() throws IOException {
        for (var node : test.lab().nodes()) {
            assertThat(sh(node, "attrd_updater -n seen -U yes && attrd_updater -n seen -Q"))
                    .isEqualTo("name=\"seen\" host=\"" + node.name() + "\" value=\"yes\"\n");
        }
        assertThat(sh(test.lab().nodes().getFirst(), "crm_node -p; crm_node -q")).isEqualTo("n1 n2 n3\n1\n");
        for (var node : List.of("n1", "n2", "n3")) {
            assertThat(attributes(node)).containsEntry("seen", "yes");
        }
    }

    /** Starts and kills crm_mon as ocf:heartbeat:ClusterMon does. */
    @Test
    void crmMonRewritesItsStatusPageUntilItIsKilled() throws IOException {
        var node = test.lab().nodes().getFirst();
        sh(node, "crm_mon -p /run/page.pid -d -i 1 -h /run/page.html");
        for (int i = 0; i < 2; i++) {
            test.await("the page is there", ClusterUnderTest.RECOVERY,
                    () -> node.exec("grep", "-q", "<pre>.*", "/run/page.html").succeeded());
            assertThat(sh(node, "cat /run/page.html; rm /run/page.html")).contains("Online: [ n1 n2 n3 ]");
        }

        sh(node, "kill -9 \"$(cat /run/page.pid)\"");
    }

    @Test
    void aConstraintCreatedAsXmlTakesEffect() throws IOException {
        var first = test.lab().nodes().getFirst();
        test.crm(first, "configure", "primitive", "d", "ocf:quorate:Dummy");
        test.awaitView("d runs", ClusterUnderTest.RECOVERY,
                view -> view.places().containsKey("d") && view.isSettled());
        var active = test.active("d");

        sh(first,
                "cibadmin -C -o constraints -X '<rsc_location id=\"not-here\" rsc=\"d\" node=\""
                        + active.name()
                        + "\" score=\"-INFINITY\"/>'");
        test.awaitView("d runs elsewhere", ClusterUnderTest.RECOVERY, view -> view.isSettled()
                && !view.places().getOrDefault("d", active.name()).equals(active.name()));

        sh(first, "cibadmin -D -X '<rsc_location id=\"not-here\"/>'");
        assertThat(test.crm(first, "configure", "show").text()).doesNotContain("not-here");
    }

    /** DRBD's drbd-attr does this when its event stream ends. */
    @Test
    void anInstanceThatFailsItselfRestartsAlone() throws IOException {
        var failing = test.node("n2");
        test.crm(failing, "configure", "primitive", "each", "ocf:quorate:Dummy", "op", "monitor",
                "interval=1s");
        test.crm(failing, "-w", "configure", "clone", "all", "each");
        var before = starts();

        for (int round = 1; round <= 2; round++) {
            sh(failing, "crm_resource --fail --resource each && crm_resource --wait");

            assertThat(starts()).containsExactly(before.get(0), before.get(1) + round, before.get(2));
        }
    }

    private List<Long> starts() throws IOException {
        var starts = new ArrayList<Long>();
        for (var node : test.lab().nodes()) {
            starts.add(test.log(node).lines().filter(line -> line.contains(" start_0 "
                    + "resource=each ")).count());
        }
        return starts;
    }
}
