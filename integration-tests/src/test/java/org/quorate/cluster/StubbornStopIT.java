package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LONG;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.quorate.crmsh.lab.LabNode;

/** A service whose stop takes longer than the isolation budget. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StubbornStopIT {

    /** Ignores SIGTERM and prints timestamps of the clock that all namespaces share. */
    private static final String SERVICE = """
            use Time::HiRes qw(clock_gettime sleep CLOCK_MONOTONIC);
            $SIG{TERM} = 'IGNORE';
            $| = 1;
            while (1) {
                printf "%d\\n", clock_gettime(CLOCK_MONOTONIC) * 1e6;
                sleep 0.005;
            }
            """;
    private static final Path SCRIPT = Path.of("/run/disk/stubborn.pl");
    private static final Path SAID = Path.of("/run/disk/stubborn.said");

    private ClusterUnderTest test;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1", "n2", "n3"), List.of(),
                node -> Files.writeString(node.seenFromHere(SCRIPT), SERVICE));
    }

    @AfterAll
    void end() {
        test.close();
    }

    /** The timestamps in microseconds. The last line is skipped, because it may be incomplete. */
    private List<Long> ran(LabNode node) throws IOException {
        var file = node.seenFromHere(SAID);
        var lines = Files.exists(file) ? Files.readAllLines(file) : List.<String>of();
        return lines.subList(0, Math.max(0, lines.size() - 1)).stream().map(Long::parseLong).toList();
    }

    @Test
    void isKilledBeforeAnotherNodeRunsItAndTheOperatorIsTold() throws IOException {
        test.crm(test.another(), "-w", "configure", "primitive", "stubborn", "ocf:quorate:anything", "params",
                "binfile=/usr/bin/perl", "cmdline_options=" + SCRIPT, "logfile=" + SAID, "op", "stop",
                "timeout=60s", "meta", "on-lease-loss=stop");
        var isolated = test.active("stubborn");

        isolated.cutLink();

        test.await("it runs elsewhere", ClusterUnderTest.RECOVERY, () -> !elsewhere(isolated).isEmpty());
        assertThat(ran(isolated)).isNotEmpty().last(LONG).isLessThan(elsewhere(isolated).getFirst());
        test.awaitLog(isolated, "WARN .*stubborn was killed, as its stop");
        test.awaitLog(isolated, "isolated resource=stubborn");
        // The agent that still waits for the service may be among the killed processes.
        assertThat(test.crm(isolated, "resource", "why", "stubborn").text()).contains("has no quorum",
                "killed, as its stop had not succeeded after").containsPattern(": [1-9] processes ended");

        isolated.healLink();
        test.mend();
        assertThat(test.active("stubborn")).isNotEqualTo(isolated);
    }

    private List<Long> elsewhere(LabNode isolated) throws IOException {
        for (var node : test.lab().nodes()) {
            if (!node.equals(isolated) && !ran(node).isEmpty()) {
                return ran(node);
            }
        }
        return List.of();
    }
}
