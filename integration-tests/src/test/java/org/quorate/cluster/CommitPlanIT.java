package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.model.text.Durations;

/** Compares the plan of a commit with what a real cluster then does. {@link OperatorIT} covers a move. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommitPlanIT {

    private ClusterUnderTest test;
    private LabNode node;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.ofThree();
        node = test.lab().nodes().getFirst();
    }

    @AfterAll
    void end() {
        test.close();
    }

    private String configure(String lines) throws IOException {
        var file = node.disk().resolve("typed.crm");
        Files.writeString(node.seenFromHere(file), "configure\n" + lines + "\n");
        return test.crm(node, "-w", "-f", file.toString()).text();
    }

    /** Returns the output, once the log shows exactly the steps that it announced for the resource. */
    private String commitAsPlanned(String resource, String lines) throws IOException {
        long logged = test.log(node).lines().count();
        var output = configure(lines);
        var done = Pattern.compile("Cluster: (\\w+) " + resource + " (on \\w+) is done");
        await().untilAsserted(() -> assertThat(output).contains(test.log(node).lines().skip(logged)
                .map(done::matcher).filter(Matcher::find).map(step -> step.group(1) + " " + step.group(2))
                .collect(Collectors.joining(", ", "plan: " + resource + ": ", "; interrupted"))));
        return output;
    }

    @Test
    void theInterruptionOfARestartIncludesTheRecordedStop() throws IOException {
        configure("primitive slow ocf:quorate:Dummy params op_sleep_stop=2 state=/run/slow-1");
        test.awaitLog(node, "start slow on \\w+ is done");
        assertThat(commitAsPlanned("slow", "set slow.state /run/slow-2\nptest"))
                .containsPattern("Restart +slow");

        var plan = commitAsPlanned("slow", "set slow.state /run/slow-3");

        var interruption = plan.replaceFirst("(?s).*interrupted for about (\\w+).*", "$1");
        assertThat(Durations.parse(interruption).orElseThrow()).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void aPromotionMovesAsPlanned() throws IOException {
        var other = test.lab().nodes().getLast().name();
        configure("primitive db ocf:quorate:Stateful\nclone dbs db meta promotable=true\n"
                + "location there dbs rule $role=Promoted -inf: #uname ne " + node.name());
        test.awaitLog(node, "promote db on \\w+ is done");

        var plan = commitAsPlanned("db", "filter 'sed s/" + node.name() + "/" + other + "/' there");

        assertThat(plan).contains("demote on " + node.name() + ", promote on " + other);
    }
}
