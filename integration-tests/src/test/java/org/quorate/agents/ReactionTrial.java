package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/**
 * Measures how soon the agent of a killed nginx is called, and how long it takes
 * (docs/reference/method.md). An alert agent records the end and duration of each operation.
 */
class ReactionTrial {

    private static final int KILLS = 10;
    private static final String NOTE = """
            #!/bin/sh
            ended=$((CRM_alert_timestamp_epoch * 1000 + CRM_alert_timestamp_usec / 1000))
            echo "$CRM_alert_task $((ended - CRM_alert_exec_time)) $CRM_alert_exec_time" >>/run/noted
            """;
    private static final String KILL = "read -r pid </run/try/nginx.pid; : >/run/noted; date +%s%3N;"
            + " kill -9 -$pid";

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void measure() throws IOException {
        try (var test = ClusterUnderTest.start(List.of("n1"), List.of())) {
            var node = test.node("n1");
            node.exec(List.of("sh", "-c", DebianAgentsIT.text("prepare.sh")), Duration.ofMinutes(2));
            node.exec("sh", "-c", "printf '%s' \"$0\" >/run/note; chmod +x /run/note", NOTE);
            test.crm(node, "configure", "alert", "note", "/run/note");
            test.crm(node, "-w", "configure", "primitive", "web", "nginx", "configfile=/run/try/nginx.conf",
                    "op", "monitor",
                    "interval=1h");
            test.await("it is watched", ClusterUnderTest.RECOVERY, () -> noted(node).size() == 2);
            var rows = new ArrayList<>(
                    List.of("ms until the agent is asked; ms of its monitor, stop, start"));
            for (int kill = 0; kill < KILLS; kill++) {
                long death = Long.parseLong(node.exec("sh", "-c", KILL).text().strip());
                test.await("it is recovered and watched", ClusterUnderTest.RECOVERY,
                        () -> noted(node).size() == 4);
                var runs = noted(node);
                assertThat(runs).extracting(run -> run[0]).containsExactly("monitor", "stop", "start",
                        "monitor");
                rows.add(Long.parseLong(runs.getFirst()[1]) - death + "; "
                        + runs.stream().limit(3).map(run -> run[2]).collect(Collectors.joining(", ")));
            }
            Files.write(Path.of("target/reaction.txt"), rows);
        }
    }

    private static List<String[]> noted(LabNode node) throws IOException {
        return node.exec("cat", "/run/noted").text().lines().map(line -> line.split(" ", -1)).toList();
    }
}
