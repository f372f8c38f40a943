package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.quorate.crmsh.lab.LabNode;

/** Tests a single-node cluster. No other node can take over, so no resource may be interrupted needlessly. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OneNodeIT {

    private ClusterUnderTest test;
    private LabNode node;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1"), List.of());
        node = test.lab().nodes().getFirst();
    }

    @AfterAll
    void end() {
        test.close();
    }

    private long starts(String resource) throws IOException {
        return Files.readAllLines(node.seenFromHere(test.cluster().log(node))).stream()
                .filter(line -> line.contains(" start_0 resource=" + resource + " ")).count();
    }

    @Test
    @Order(1)
    void raisingFailureDetectionInterruptsNothing() throws IOException {
        test.crm(node, "-w", "configure", "primitive", "calm", "ocf:quorate:Dummy");

        test.crm(node, "configure", "property", "failure-detection=30s");
        test.crm(node, "-w", "configure", "primitive", "other", "ocf:quorate:Dummy");
        test.crm(node, "configure", "property", "failure-detection=13s");
        test.crm(node, "-w", "resource", "stop", "other");

        assertThat(starts("calm")).as(test.cluster().logTail(node, 60)).isEqualTo(1);
        assertThat(test.view().places()).containsKey("calm");
    }

    @Test
    @Order(2)
    void aBlockedClusterStopNamesTheBlockingResource() throws IOException {
        test.crm(node, "-w", "configure", "primitive", "stuck", "ocf:quorate:Dummy", "params", "fail_stop=1",
                "op", "stop", "on-fail=block");
        test.crm(node, "configure", "delete", "stuck");
        test.awaitSettled();

        var stop = test.cluster().crm(node, "cluster", "stop", "--timeout", "3s");

        assertThat(stop.exit()).as(stop.text()).isEqualTo(1);
        assertThat(stop.text()).contains("stuck");
    }
}
