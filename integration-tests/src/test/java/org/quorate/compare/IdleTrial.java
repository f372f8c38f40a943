package org.quorate.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.demo.LabCluster;
import org.quorate.crmsh.lab.Lab;
import org.quorate.faults.ProgressPrinter;

/** {@code ./verify --idle}: prints what three idle nodes cost, beside three of an earlier version. */
class IdleTrial {

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void bothVersionsIdleSideBySide() throws IOException {
        var home = Path.of(Objects.requireNonNull(System.getenv("QUORATE_EARLIER"), "run ./verify --idle"));
        try (var earlier = Lab.open(ComparedCluster.NODES); var present = Lab.open(ComparedCluster.NODES)) {
            var clusters = List.of(setUp(earlier, home), setUp(present, ClusterUnderTest.HOME));
            // A daemon costs less as it ages, so the two of each name start together.
            for (int place = 0; place < earlier.nodes().size(); place++) {
                clusters.getFirst().startDaemon(earlier.nodes().get(place));
                clusters.getLast().startDaemon(present.nodes().get(place));
            }
            awaitJoins(clusters.getFirst(), earlier);
            awaitJoins(clusters.getLast(), present);

            var costs = IdleCost
                    .of(Stream.concat(earlier.nodes().stream(), present.nodes().stream()).toList());

            assertThat(clusters.getFirst().crm(earlier.nodes().getFirst(), "status").exit()).isZero();
            assertThat(clusters.getLast().crm(present.nodes().getFirst(), "status").exit()).isZero();
            say("earlier", costs.subList(0, earlier.nodes().size()));
            say("present", costs.subList(earlier.nodes().size(), costs.size()));
        }
    }

    private static LabCluster setUp(Lab lab, Path home) throws IOException {
        return LabCluster.setUp(lab, new LabCluster.Plan("idle", home, List.of(), LabCluster.Security.TLS));
    }

    private static void awaitJoins(LabCluster cluster, Lab lab) {
        for (var node : lab.nodes()) {
            await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofSeconds(1))
                    .until(() -> cluster.logTail(node, 100).contains("joined node="));
        }
    }

    private static void say(String version, List<IdleCost.OfNode> costs) {
        ProgressPrinter
                .say(version + ": " + IdleCost.processor(costs).words() + " of a core, "
                        + IdleCost.memory(costs).words());
    }
}
