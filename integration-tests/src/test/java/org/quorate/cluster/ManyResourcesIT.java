package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Starts many resources at once. {@code -Dresources=1800} exceeds one transition, and {@code -Dgrouped=true}
 * starts them in sequence. The status is polled rarely, because producing it slows the starts.
 */
@Tag("alone")
@Tag("release")
class ManyResourcesIT {

    private static final int COUNT = Integer.getInteger("resources", 200);
    private static final Duration LOOK = Duration.ofMillis(1000 + 2L * COUNT);
    private static final Duration LIMIT = Duration.ofSeconds(60 + COUNT / 2);

    @Test
    @Timeout(3600)
    void allOfManyResourcesStartOnce() throws IOException {
        try (var test = ClusterUnderTest.ofThree()) {
            var node = test.lab().nodes().getFirst();
            var file = node.disk().resolve("many.crm");
            Files.writeString(node.seenFromHere(file), IntStream.range(0, COUNT)
                    .mapToObj(number -> "primitive p" + number
                            + " ocf:quorate:Dummy op monitor interval=5min\n")
                    .collect(Collectors.joining())
                    + (Boolean.getBoolean("grouped")
                            ? IntStream.range(0, COUNT).mapToObj(number -> " p" + number)
                                    .collect(Collectors.joining("", "group all", "\n"))
                            : ""));
            test.crm(node, "configure", "load", "update", file.toString());

            Awaitility.await("all run").atMost(LIMIT).pollInterval(LOOK)
                    .until(() -> test.view().isSettled() && test.view().places().size() == COUNT);

            long starts = 0;
            for (var each : test.lab().nodes()) {
                starts += Files.readAllLines(each.seenFromHere(test.cluster().log(each))).stream()
                        .filter(line -> line.contains(" start_0 ")).count();
            }
            assertThat(starts).isEqualTo(COUNT);
        }
    }
}
