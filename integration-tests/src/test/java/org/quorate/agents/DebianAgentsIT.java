package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.LabNode;

/**
 * Tests Debian's agents through their life cycle on a cluster node, where they call our helper commands. It
 * tests a few by default. If QUORATE_AGENTS names a file, it tests all and writes a table there.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
class DebianAgentsIT {

    private static final Set<String> FEW = Set.of("ocf:heartbeat:IPaddr2", "ocf:heartbeat:nginx",
            "ocf:pacemaker:Stateful", "ocf:pacemaker:ping");
    private static final Duration LIMIT = Duration.ofMinutes(4);

    private ClusterUnderTest test;
    private LabNode node;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1"), List.of());
        node = test.lab().nodes().getFirst();
        run("sh", "-c", text("prepare.sh"));
    }

    @AfterAll
    void end() {
        test.close();
    }

    static String text(String name) throws IOException {
        try (InputStream in = DebianAgentsIT.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void run(String... words) throws IOException {
        var output = node.exec(List.of(words), LIMIT);
        assertThat(output.exit()).as("%s%s", output.text(), test.log(node)).isZero();
    }

    private AgentTestOutput tried(String agent, List<String> parameters) throws IOException {
        var words = new ArrayList<>(List.of(ClusterUnderTest.HOME.resolve("bin/crm").toString(), "--socket",
                "/run/quorate/quorate.sock", "ra", "test", agent));
        words.addAll(parameters);
        return AgentTestOutput.of(node.exec(words, LIMIT).text());
    }

    /**
     * Fails unless the cluster starts the resource, promotes it if it is promotable, recovers it and stops
     * it.
     */
    private void runAsClone(AgentTestCase testCase) throws IOException {
        var words = String.join(" ", testCase.parameters()).split("meta ", 2);
        boolean isPromotable = words[1].contains("promotable=true");
        var file = node.disk().resolve("clone.crm");
        Files.writeString(node.seenFromHere(file), """
                op_defaults timeout=120s
                primitive one %s %s op monitor interval=3s %s
                clone all one meta isolation=kill %s
                """.formatted(testCase.agent(), words[0],
                isPromotable ? "op monitor role=Promoted interval=2s" : "", words[1]));
        test.crm(node, "configure", "load", "update", file.toString());
        Predicate<View> serves = view -> view.isSettled()
                && (isPromotable ? view.promoted() : view.places()).containsKey("one");
        test.awaitView(testCase.agent() + " serves", LIMIT, serves);
        var pid = node.exec("cat", testCase.pidFile()).text().strip();
        run("sh", "-c", "kill -9 $0", pid);
        test.await(testCase.agent() + " serves again", LIMIT, () -> node.exec("sh", "-c",
                "pid=$(cat $0) && [ $pid != $1 ] && kill -0 $pid", testCase.pidFile(), pid).succeeded()
                && serves.test(test.view()));
        test.crm(node, "configure", "delete", "all", "one");
        test.awaitView(testCase.agent() + " has stopped", LIMIT,
                view -> view.isSettled() && view.places().isEmpty());
    }

    private boolean isThere(String program) throws IOException {
        return program.isEmpty() || node.exec("sh", "-c", "command -v $0 || test -e $0", program).succeeded();
    }

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void agentsRunUnmodified() throws IOException {
        var table = Objects.requireNonNullElse(System.getenv("QUORATE_AGENTS"), "");
        var rows = new ArrayList<String>();
        for (var line : text("agents.txt").lines().filter(each -> !each.startsWith("#")).toList()) {
            var testCase = AgentTestCase.of(line);
            if (table.isEmpty() && !FEW.contains(testCase.agent())) {
                continue;
            }
            if (!isThere(testCase.program())) {
                rows.add(row(testCase, "not tried: no " + testCase.program(), "", ""));
                continue;
            }
            var notice = testCase.wrong().isEmpty()
                    ? ""
                    : tried(testCase.agent(), testCase.wrongParameters()).notice();
            if (testCase.pidFile().isEmpty()) {
                var right = tried(testCase.agent(), testCase.parameters());
                rows.add(row(testCase, right.life(), right.death(), notice));
            } else {
                runAsClone(testCase);
                rows.add(row(testCase, "right, as a clone", "recovered", notice));
            }
        }
        if (table.isEmpty()) {
            assertThat(rows).hasSize(FEW.size()).allMatch(row -> row.contains("| right |"));
        } else {
            Files.writeString(Path.of(table), text("head.md") + String.join("\n", rows) + "\n");
        }
    }

    private static String row(AgentTestCase testCase, String... results) {
        return "| `" + testCase.agent() + "` | " + String.join(" | ", results) + " |";
    }
}
