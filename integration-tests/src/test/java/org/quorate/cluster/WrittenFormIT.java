package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a real daemon preserves comments and the order of values. */
class WrittenFormIT {

    private static final String TEXT = """
            # %s
            primitive calm ocf:quorate:Dummy \\
            \top monitor timeout=20s interval=10s \\
            \tparams %s
            """;

    @Test
    void aChangeOfOrderAndCommentsIsKeptAndRestartsNothing() throws IOException {
        try (var test = ClusterUnderTest.start(List.of("n1"), List.of())) {
            var node = test.lab().nodes().getFirst();
            var file = node.disk().resolve("calm.crm");

            for (var text : List.of(TEXT.formatted("first", "fail_stop=0 fail_start=0"),
                    TEXT.formatted("second", "fail_start=0 fail_stop=0"))) {
                Files.writeString(node.seenFromHere(file), text);
                test.crm(node, "-w", "configure", "load", "update", file.toString());

                assertThat(test.crm(node, "configure", "show", "calm").text()).isEqualTo(text);
            }

            assertThat(Files.readAllLines(node.seenFromHere(test.cluster().log(node))))
                    .filteredOn(line -> line.contains(" start_0 resource=calm ")).hasSize(1);
        }
    }
}
