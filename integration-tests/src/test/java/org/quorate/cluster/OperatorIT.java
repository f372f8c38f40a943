package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Output;

/** Operator commands on running resources. Each is carried out once, and its effect lasts. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperatorIT {

    private ClusterUnderTest test;
    private LabNode first;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.ofThree();
        first = test.lab().nodes().getFirst();
    }

    @AfterAll
    void end() {
        test.close();
    }

    @AfterEach
    void removeAll() throws IOException {
        var configuration = new ArrayList<>(List.of("configure", "delete"));
        for (var line : test.crm(first, "configure", "show").text().lines().toList()) {
            var words = line.strip().split(" +", -1);
            if (List.of("primitive", "clone", "location", "colocation", "order").contains(words[0])) {
                configuration.add(words[1]);
            }
        }
        test.crm(first, configuration.toArray(String[]::new));
        test.await("nothing is left", ClusterUnderTest.RECOVERY,
                () -> test.view().isSettled() && test.status().list("resources", each -> each).isEmpty());
    }

    private void dummy(String name, String... words) throws IOException {
        var all = new ArrayList<>(List.of("-w", "configure", "primitive", name, "ocf:quorate:Dummy"));
        all.addAll(List.of(words));
        test.crm(first, all.toArray(String[]::new));
        awaitRunning(name);
    }

    private void awaitRunning(String name) {
        test.awaitView(name + " runs", ClusterUnderTest.RECOVERY,
                view -> view.isSettled() && view.places().containsKey(name));
    }

    /** How often the operation ran on the resource, according to all nodes' logs. */
    private long count(String operation, String resource) throws IOException {
        long count = 0;
        for (var node : test.lab().nodes()) {
            count += Files.readAllLines(node.seenFromHere(test.cluster().log(node))).stream()
                    .filter(line -> line.contains(" " + operation + " resource=" + resource + " ")).count();
        }
        return count;
    }

    @Test
    void aChangedParameterRestartsOnce() throws IOException {
        dummy("changed", "params", "op_sleep_stop=1", "op", "monitor", "interval=500ms");
        long starts = count("start_0", "changed");
        long monitors = count("monitor_500", "changed");

        test.crm(first, "resource", "param", "changed", "set", "op_sleep_start", "0.1");
        // Change the definition again during its slow stop.
        test.crm(first, "resource", "param", "changed", "set", "op_sleep_start", "0.2");
        awaitRunning("changed");

        assertThat(count("start_0", "changed") - starts).isBetween(1L, 2L);
        assertThat(count("monitor_500", "changed") - monitors).isBetween(1L, 2L);
        long settled = test.status().whole("index");
        test.awaitSettled();
        assertThat(test.status().whole("index") - settled).isLessThan(5);
    }

    @Test
    void changingAReloadableParameterRestartsNothing() throws IOException {
        dummy("reloaded", "op", "monitor", "interval=500ms");
        long starts = count("start_0", "reloaded");

        test.crm(first, "resource", "param", "reloaded", "set", "fake", "new");
        awaitRunning("reloaded");

        assertThat(count("reload-agent_0", "reloaded")).isEqualTo(1);
        assertThat(count("start_0", "reloaded")).isEqualTo(starts);
    }

    @Test
    void aFailCountSetByHandMovesTheResourceOnlyAtTheThreshold() throws IOException {
        dummy("counted", "meta", "migration-threshold=3");
        var node = test.active("counted");

        test.crm(first, "-w", "resource", "failcount", "counted", "set", node.name(), "2");
        assertThat(test.crm(first, "resource", "failcount", "counted", "show", node.name()).text())
                .contains("value=2");
        assertThat(count("stop_0", "counted")).isZero();

        test.crm(first, "-w", "resource", "failcount", "counted", "set", node.name(), "3");
        test.await("it has moved", ClusterUnderTest.RECOVERY,
                () -> test.cluster().runsOn("counted").filter(other -> !other.equals(node)).isPresent());
    }

    @Test
    void aResourceWithAllowMigrateMigratesLive() throws IOException {
        dummy("guest", "meta", "allow-migrate=true");
        var to = test.another(test.active("guest"));
        long starts = count("start_0", "guest");

        test.crm(first, "resource", "move", "guest", to.name());

        assertThat(test.active("guest")).isEqualTo(to);
        assertThat(count("migrate_to_0", "guest")).isEqualTo(1);
        assertThat(count("migrate_from_0", "guest")).isEqualTo(1);
        assertThat(count("start_0", "guest")).isEqualTo(starts);
    }

    @Test
    void uniqueCloneInstancesAreNumbered() throws IOException {
        test.crm(first, "configure", "primitive", "part", "ocf:quorate:Dummy", "meta", "target-role=Stopped",
                "op", "monitor", "interval=500ms");
        test.crm(first, "configure", "clone", "parts", "part", "meta", "globally-unique=true", "clone-max=4",
                "clone-node-max=2");
        test.crm(first, "resource", "start", "part");
        test.awaitView("four instances run", ClusterUnderTest.RECOVERY, view -> view.isSettled()
                && view.places().keySet().stream().filter(name -> name.startsWith("part:")).count() == 4);

        assertThat(test.crm(first, "status").text()).contains("part:0", "part:3");
        assertThat(test.crm(first, "resource", "why", "part:3").text()).contains("part:3");
        test.crm(first, "-w", "resource", "stop", "part");
        assertThat(count("stop_0", "part:3")).isEqualTo(1);
    }

    @Test
    void aMoveOverridesALocationPreferenceUntilCleared() throws IOException {
        dummy("moved");
        test.crm(first, "configure", "location", "likes", "moved", "50:", "n1");
        test.awaitView("it is where it likes to be", ClusterUnderTest.RECOVERY,
                view -> view.isSettled() && "n1".equals(view.places().get("moved")));

        test.crm(first, "resource", "move", "moved", "n2");
        // Trigger another decision.
        dummy("other");

        assertThat(test.active("moved").name()).isEqualTo("n2");
        test.crm(first, "resource", "clear", "moved");
        test.awaitView("it returns", ClusterUnderTest.RECOVERY,
                view -> view.isSettled() && "n1".equals(view.places().get("moved")));
    }

    @Test
    void anUnrelatedAntiColocationDoesNotBlockAMove() throws IOException {
        dummy("one");
        dummy("two");
        test.crm(first, "configure", "colocation", "apart", "-inf:", "one", "two");
        dummy("third");
        var to = test.another(test.active("third"));

        test.crm(first, "resource", "move", "third", to.name());

        assertThat(test.active("third")).isEqualTo(to);
    }

    @Test
    void aFailedStartIsRetriedAfterAParameterChange() throws IOException {
        test.crm(first, "configure", "primitive", "mended", "ocf:quorate:Dummy", "params", "fail_start=1");
        test.await("it has failed everywhere", ClusterUnderTest.RECOVERY, () -> test.view().isSettled()
                && test.resource("mended").list("failed", each -> each).size() == 3);

        test.crm(first, "resource", "param", "mended", "set", "fail_start", "0");

        awaitRunning("mended");
    }

    @Test
    void aRefusedRestartLeavesNothingPending() throws IOException {
        dummy("still");
        test.crm(first, "resource", "unmanage", "still");
        long starts = count("start_0", "still");

        var refused = test.cluster().crm(first, "resource", "restart", "still");

        assertThat(refused.exit()).as(refused.text()).isEqualTo(1);
        assertThat(refused.text()).contains("crm resource manage still");
        test.crm(first, "resource", "manage", "still");
        test.awaitSettled();
        assertThat(count("start_0", "still")).isEqualTo(starts);
    }

    @Test
    void anAcceptedEditIsVisibleToTheNextCommandOnEveryNode() throws IOException {
        for (int number = 1; number <= 3; number++) {
            for (var node : test.lab().nodes()) {
                var name = "mine" + number + node.name();
                test.crm(node, "configure", "primitive", name, "ocf:quorate:Dummy", "meta",
                        "target-role=Stopped");
                assertThat(test.crm(node, "configure", "show", name).text()).contains("primitive " + name);
            }
        }
    }

    @Test
    void anOptInClusterSettlesAndRunsResourcesOnlyWhereAllowed() throws IOException {
        test.crm(first, "configure", "property", "symmetric-cluster=false");
        try {
            test.crm(first, "configure", "primitive", "allowed", "ocf:quorate:Dummy");
            test.awaitSettled();
            assertThat(test.view().places()).doesNotContainKey("allowed");

            test.crm(first, "configure", "location", "may", "allowed", "0:", "n2");
            awaitRunning("allowed");

            assertThat(test.active("allowed").name()).isEqualTo("n2");
            assertThat(count("start_0", "allowed")).isEqualTo(1);
        } finally {
            test.crm(first, "configure", "property", "symmetric-cluster=true");
        }
    }

    @Test
    void aBanEndsWithItsLifetime() throws IOException {
        dummy("banned");
        var home = test.active("banned").name();
        test.crm(first, "configure", "location", "home", "banned", "100:", home);

        test.crm(first, "resource", "ban", "banned", home, "PT8S");

        test.await("it has left and returned", ClusterUnderTest.RECOVERY,
                () -> count("start_0", "banned") >= 3 && home.equals(test.view().places().get("banned")));
    }

    @Test
    void verifyAsksEveryNodeThatCouldRunAResource() throws IOException {
        assertThat(first.exec("ln", "-s", "/bin/sleep", "/run/only-here").succeeded()).isTrue();
        var definition = "primitive lacking ocf:quorate:anything params binfile=/run/only-here"
                + " cmdline_options=1000 op monitor interval=1h\nlocation not-n3 lacking -inf: n3\n";

        var refused = typed(definition + "verify\nrefresh\n");

        assertThat(refused.exit()).isOne();
        assertThat(refused.text()).contains("on n2: ", "/run/only-here").doesNotContain("on n1", "on n3");
        assertThat(test.crm(first, "configure", "show").text()).doesNotContain("lacking");
        var taken = typed(definition + "location not-n2 lacking -inf: n2\nverify\n");
        assertThat(taken.exit()).as(taken.text()).isZero();
        awaitRunning("lacking");
        first.exec("rm", "/run/only-here");
        assertThat(test.crm(first, "verify").text()).contains("warning: ", "it runs anyway");
    }

    private Output typed(String lines) throws IOException {
        var file = first.disk().resolve("typed.crm");
        Files.writeString(first.seenFromHere(file), "configure\n" + lines);
        return test.cluster().crm(first, "-f", file.toString());
    }

    @Test
    void theClusterFollowsThePlanOfACommit() throws IOException {
        dummy("base", "params", "op_sleep_start=1");
        dummy("upper");
        test.crm(first, "-w", "configure", "order", "base-first", "base", "upper");
        test.awaitLog(first, "start upper on \\w+ is done");
        long logged = test.log(first).lines().count();

        var plan = test.crm(first, "-w", "configure", "location", "away", "base", "-inf:",
                test.active("base").name()).text();

        for (var resource : List.of("base", "upper")) {
            var done = Pattern.compile("Cluster: (\\w+) " + resource + " (on \\w+) is done");
            await().untilAsserted(
                    () -> assertThat(plan).contains(test.log(first).lines().skip(logged).map(done::matcher)
                            .filter(Matcher::find).map(step -> step.group(1) + " " + step.group(2))
                            .collect(Collectors.joining(", ", "plan: " + resource + ": ",
                                    "; interrupted for about "))));
        }
        assertThat(test.crm(first, "configure", "delete", "base").text())
                .contains("plan: deleted with it: base-first, away", "plan: base: stop on");
    }
}
