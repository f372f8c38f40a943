package org.quorate.watching;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.ApiClient;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.LabNode;

/**
 * {@code ./verify --soak}: the same three daemons go through a failover, a commit and a scrape every few
 * seconds. Each commit adds a resource under a new name and deletes the last one.
 */
class SoakTrial {

    private static final Duration LENGTH = Duration
            .ofMinutes(Long.parseLong(Objects.requireNonNullElse(System.getenv("QUORATE_MINUTES"), "120")));
    private static final Duration ROUND = Duration.ofSeconds(5);
    private static final int SAMPLES = 24;

    @Test
    @Timeout(value = 25, unit = TimeUnit.HOURS)
    void whatADaemonUsesLevelsOff() throws IOException {
        var levels = new SoakLevels();
        try (var cluster = WatchedCluster.start()) {
            var test = cluster.test();
            int round = 0;
            for (int sample = 1; sample <= SAMPLES; sample++) {
                long end = System.nanoTime() + LENGTH.toNanos() / SAMPLES;
                while (System.nanoTime() < end) {
                    long due = System.nanoTime() + ROUND.toNanos();
                    play(cluster, ++round);
                    LockSupport.parkNanos(due - System.nanoTime());
                }
                levels.sample(test, LENGTH.dividedBy(SAMPLES).multipliedBy(sample), round);
                Files.write(WatchedCluster.result("soak.txt"), levels.table());
            }
        }
        assertThat(levels.stillGrowing()).as(String.join("\n", levels.table())).isEmpty();
    }

    private static void play(WatchedCluster cluster, int round) throws IOException {
        var test = cluster.test();
        var active = test.active("web");
        var other = test.another(active);
        active.cutLink();
        test.await("another node serves", ClusterUnderTest.START,
                () -> test.cluster().status(other).map(View::of).map(view -> view.places().get("web"))
                        .filter(place -> !place.contains(active.name())).isPresent());
        active.healLink();
        test.await("all three daemons see a whole cluster", ClusterUnderTest.START,
                () -> test.lab().nodes().stream().allMatch(node -> isWhole(test, node)));
        commit(test, other, round);
        for (var node : test.lab().nodes()) {
            assertThat(cluster.metrics(node)).contains("resource=\"web\"");
        }
    }

    private static boolean isWhole(ClusterUnderTest test, LabNode node) {
        return test.cluster().status(node).map(View::of).filter(view -> view.isQuorate() && view.isSettled()
                && view.members() == test.lab().nodes().size() && view.places().containsKey("web"))
                .isPresent();
    }

    private static void commit(ClusterUnderTest test, LabNode node, int round) {
        var add = """
                {"edit": "put-resource", "resource": {"primitive": "r%d", "agent": "ocf:quorate:Dummy",
                 "ops": [{"op": "monitor", "attributes": {"interval": "1s"}}]}}""".formatted(round);
        var delete = "{\"edit\": \"delete\", \"ids\": [\"r" + (round - 1) + "\"]}";
        var body = "{\"key\": \"soak-" + round + "\", \"force\": true, \"edits\": "
                + (round == 1 ? List.of(add) : List.of(add, delete)) + "}";
        test.await("commit " + round + " is accepted", ClusterUnderTest.START, () -> {
            try (var api = new ApiClient(test.cluster().socket(node))) {
                var result = api.post("/v1/edit", Json.read(body.getBytes(StandardCharsets.UTF_8)),
                        ClusterUnderTest.RECOVERY);
                if (result instanceof CallResult.Refused(var status, var problems)) {
                    assertThat(status).as(problems.toString()).isGreaterThanOrEqualTo(500);
                }
                return result instanceof CallResult.Done;
            }
        });
        test.await("r" + round + " runs", ClusterUnderTest.START,
                () -> isWhole(test, node) && test.view().places().containsKey("r" + round));
    }
}
