package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.quorate.crmsh.demo.View;

/** A wiped node rejoins with the commands that its error message, the manual and the shell give. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class RejoinIT {

    private ClusterUnderTest test;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.ofThree();
        test.crm(test.node("n1"), "configure", "primitive", "kept", "ocf:quorate:Dummy");
        test.awaitView("kept runs", ClusterUnderTest.RECOVERY,
                view -> view.places().containsKey("kept") && view.isSettled());
    }

    @AfterAll
    void end() {
        test.close();
    }

    @Test
    @Order(1)
    void aWipedNodeReturnsAsANewVoter() throws IOException {
        var wiped = test.another(test.active("kept"));
        test.cluster().daemon(wiped).signal("KILL");
        assertThat(test.cluster().daemon(wiped).waitFor(ClusterUnderTest.RECOVERY)).hasValue(128 + 9);
        deleteAll(wiped.seenFromHere(test.cluster().folder(wiped)).resolve("data"));

        var daemon = test.cluster().startDaemon(wiped);
        assertThat(daemon.waitFor(ClusterUnderTest.RECOVERY)).hasValue(1);
        assertThat(test.log(wiped)).contains("crm cluster replace NODE", "quorated rejoin");

        test.replace(wiped);
        test.mend();

        awaitNoChangeUnderWay();
        assertThat(test.active("kept")).isNotEqualTo(wiped);
        assertThat(test.crm(wiped, "configure", "show").text()).contains("primitive kept");
    }

    /** Every node's settings still list the peers of the set-up. The log takes precedence. */
    @Test
    @Order(2)
    void aRestartedClusterUsesTheVotersFromTheLog() throws IOException {
        for (var node : test.lab().nodes()) {
            node.kill9();
        }

        test.mend();

        assertThat(test.crm(test.node("n1"), "configure", "show").text()).contains("primitive kept");
        assertThat(test.status().field("quorum").field("voters").items()).hasSize(3);
    }

    @Test
    @Order(3)
    void aNodeThatLeftIsRemovedAndTheOthersGoOn() throws IOException {
        var leaving = test.node("n3");
        test.crm(leaving, "cluster", "stop");
        assertThat(test.cluster().daemon(leaving).waitFor(ClusterUnderTest.RECOVERY)).hasValue(0);

        test.crm(test.node("n1"), "cluster", "remove", "n3");

        awaitNoChangeUnderWay();
        assertThat(test.status().field("quorum").field("voters").items()).hasSize(2);
        test.crm(test.node("n2"), "configure", "property", "cluster-recheck-interval=9min");
        assertThat(test.cluster().crm(test.node("n1"), "cluster", "remove", "n2").text())
                .contains("none of 2 voters can be removed");
    }

    @Test
    @Order(4)
    void aPairGetsAnArbiterAndLosesItWhileItsResourceRuns() throws IOException {
        var active = test.active("kept");
        var first = test.node("n1");
        var arbiter = test.node("n3");
        var settings = arbiter.seenFromHere(test.cluster().folder(arbiter)).resolve("quorated.conf");
        var asNode = Files.readString(settings);
        Files.writeString(settings, asNode.replaceFirst("(peer\\.n3 *= *)node", "$1arbiter"));

        test.crm(first, "cluster", "add", "n3", "arbiter", arbiter.address() + ":7480",
                arbiter.address() + ":7481");
        test.rejoin(arbiter, "quorated rejoin --number 2");
        test.mend();
        awaitNoChangeUnderWay();
        assertThat(test.status().field("quorum").flag("pair", false)).isFalse();
        assertThat(test.crm(first, "status").text()).containsPattern("n3 .*arbiter");

        test.crm(arbiter, "cluster", "stop");
        assertThat(test.cluster().daemon(arbiter).waitFor(ClusterUnderTest.RECOVERY)).hasValue(0);
        test.crm(first, "cluster", "remove", "n3");
        awaitNoChangeUnderWay();
        Files.writeString(settings, asNode);

        assertThat(test.status().field("quorum").flag("pair", false)).isTrue();
        assertThat(test.active("kept")).isEqualTo(active);
    }

    @Test
    @Order(5)
    void aPairGetsAThirdVoterAgain() throws IOException {
        assertThat(test.status().field("quorum").flag("pair", false)).isTrue();
        var third = test.node("n3");

        test.crm(test.node("n1"), "cluster", "add", "n3", third.address() + ":7480",
                third.address() + ":7481");
        test.rejoin(third, "quorated rejoin --number 3");
        test.mend();

        awaitNoChangeUnderWay();
        assertThat(test.status().field("quorum").flag("pair", false)).isFalse();
    }

    @Test
    @Order(6)
    void theLastOfThreeForcesTheQuorumAndTheOthersAreToldTheWayIn() throws IOException {
        var last = test.another(test.active("kept"));
        var gone = test.lab().nodes().stream().filter(node -> !node.equals(last)).toList();
        for (var node : gone) {
            node.kill9();
        }
        test.await("the quorum can be forced", ClusterUnderTest.RECOVERY,
                () -> test.cluster().crm(last, "cluster", "force-quorum").text().contains("are lost"));
        assertThat(test.cluster().crm(last, "cluster", "force-quorum", "other").text())
                .contains("is called 'test'");

        var said = test.crm(last, "cluster", "force-quorum", "test").text();

        test.awaitView("kept runs on the last node", ClusterUnderTest.RECOVERY,
                view -> view.isQuorate() && last.name().equals(view.places().get("kept")));
        for (var node : gone.reversed()) {
            node.revive();
            assertThat(test.startDaemon(node).waitFor(ClusterUnderTest.RECOVERY)).as(test.log(node))
                    .hasValue(1);
            assertThat(test.cluster().logTail(node, 5)).contains("quorated rejoin");
            var way = said.lines().filter(line -> line.startsWith(node.name())).findFirst().orElseThrow();
            test.rejoin(node, way.substring(way.lastIndexOf("quorated rejoin")));
            test.startDaemon(node);
            // A node that catches up shows old states, so the last one is asked.
            test.await("it is back", ClusterUnderTest.RECOVERY,
                    () -> test.cluster().status(last).map(View::of).filter(view -> view.isMember(node.name()))
                            .isPresent());
        }
        test.mend();
        assertThat(test.active("kept")).as(test.cluster().logTail(last, 80)).isEqualTo(last);
    }

    private void awaitNoChangeUnderWay() {
        test.await("the change of voters has settled", Duration.ofSeconds(20), () -> {
            var quorum = test.status().field("quorum");
            return !quorum.flag("settling", false) && !quorum.has("awaited");
        });
    }

    private static void deleteAll(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
