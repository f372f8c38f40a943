package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/** Routine work on machines that have no ssh, beside a service that must not notice. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("release")
class RoutineIT {

    private static final List<String> NODES = List.of("n1", "n2", "arb");
    private static final String LOG = " /var/log/quorate/quorated.log";
    private static final String ADD = "crm cluster link add n1=10.78.0.1 n2=10.78.0.2";

    private BareMachines lab;

    @BeforeAll
    void formAPair() throws IOException {
        lab = new BareMachines("n1", "n2", "arb", "n3");
        for (var node : NODES) {
            lab.must(node, "ip address add 10.78.0." + (NODES.indexOf(node) + 1) + "/24 dev eth0");
        }
        lab.must("n2", BareMachines.joinLines(lab.must("n1", "crm cluster init -y && " + BareMachines.CALM))
                .getFirst());
        lab.must("n1", "crm -w configure primitive vip ocf:quorate:IPaddr ip=10.77.0.100");
    }

    @AfterAll
    void end() {
        lab.close();
    }

    private void typePage(String page, String heading) throws IOException {
        var token = "";
        for (var step : ManualPage.steps(page, heading, NODES)) {
            var said = lab.must(step.node(), step.command().replace("TOKEN", token));
            step.assertShows(said);
            token = said.replaceAll("(?s).* --token (\\S+).*", "$1");
        }
    }

    private void assertUntouched() throws IOException {
        assertThat(lab.must("n1", "cat" + LOG)).containsOnlyOnce("start vip on n1 is done")
                .doesNotContain("stop vip");
    }

    @Test
    @Order(1)
    void aWrongLinkIsRefused() throws IOException {
        assertThat(lab.type("n1", "crm cluster link add n1=10.78.0.1; crm cluster link remove 10.77.0.2; "
                + ADD.replace("78.0.2", "77.0.2") + "; " + ADD + "x").text()).contains("each of n1, n2",
                        "link 0 cannot be removed", "is on link 0 already", "not a machine's IP address");
    }

    @Test
    @Order(2)
    void aLinkIsAddedByACommandThatWasKilledAndIsRepeated() throws IOException {
        lab.must("n1", ADD + " >/dev/null 2>&1 & until grep -q 'n2 restarts its daemon'" + LOG
                + "; do sleep 0.05; done; kill -9 $!");

        assertThat(lab.must("n1", ADD)).contains("has 2 links, and all work");

        assertThat(lab.must("n2", "cat /etc/quorate/quorated.conf")).contains("10.78.0.1:7481",
                "10.78.0.2:7481");
        assertUntouched();
    }

    @Test
    @Order(3)
    void anArbiterJoinsWhileItsFirstLinkIsDown() throws IOException {
        assertThat(lab.type("n1", "crm status nagios").text())
                .contains("WARNING - the loss of n1 would stop vip");
        lab.must("arb",
                "nft 'add table ip wall; add chain ip wall in { type filter hook input priority 0; }; "
                        + "add rule ip wall in ip daddr 10.77.0.3 drop'");

        assertThat(lab.must("arb", lab.joinLine("n1").replace("10.77.", "10.78.")
                + " --arbiter -i 10.77.0.3 -i 10.78.0.3")).contains("arb is online");

        lab.must("arb", "nft delete table ip wall");
        lab.eventually("n1", "crm status nagios && ! crm cluster status | grep fails");
        lab.eventually("n2", "grep peer.arb /etc/quorate/quorated.conf");
    }

    @Test
    @Order(4)
    void aLinkIsRemoved() throws IOException {
        assertThat(lab.must("n1", "crm cluster link remove 10.78.0.2")).contains("[arb]", "has one link");

        assertThat(lab.must("arb", "cat /etc/quorate/quorated.conf")).doesNotContain("10.78.");
        assertUntouched();
    }

    @Test
    @Order(5)
    void aReportHasTheLogOfEveryNode() throws IOException {
        assertThat(lab.must("n2",
                "crm report -d /run/report && grep -h 'quorated runs' /run/report/nodes/*/*.log"))
                .contains("node=n1", "node=n2", "node=arb").doesNotContain("not in the report");
    }

    @Test
    @Order(6)
    void aNodeIsPatchedAsTheManualSays() throws IOException {
        lab.must("n1", "crm resource move vip n2 && crm cluster wait");
        for (var heading : List.of("Drain it", "Bring it back")) {
            typePage("operate/patching.md", heading);
            assertThat(lab.must("n1", "ip address")).contains("10.77.0.100/");
        }
        assertThat(lab.must("n2", "crm history incidents")).doesNotContain("lost", "away");
    }

    @Test
    @Order(7)
    void theNodesAreChangedAsTheManualSays() throws IOException {
        typePage("operate/nodes.md", "Add a node");
        assertThat(lab.must("n1", "crm status")).contains("4 of 4 nodes");
        typePage("operate/nodes.md", "Remove a node");
        typePage("operate/nodes.md", "Change a node's address");

        assertThat(lab.must("n1", "crm cluster wait && crm status && ip address")).contains("3 of 3 nodes",
                "10.77.0.100/");
    }

    @Test
    @Order(8)
    void allNodesAreStoppedFromOne() throws IOException {
        lab.must("n1", "crm cluster stop --all");

        for (var node : NODES) {
            assertThat(lab.eventually(node, "! crm cluster status && ip address")).contains("not running")
                    .doesNotContain("10.77.0.100/");
            // A busy host, and a link that only one end has yet, may cause other warnings.
            assertThat(lab.must(node, "cat" + LOG).lines()).as("the warnings of %s", node)
                    .noneMatch(
                            line -> line.matches("\\S+ (WARN|ERROR) +(JoinGate: .* not among|Heartbeats).*"));
        }
    }
}
