package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Poller;
import org.quorate.faults.ProgressPrinter;

/**
 * MySQL on DRBD in two virtual machines, with a client that keeps inserting rows. The number of runs is in
 * the variable {@code QUORATE_RUNS}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 3, unit = TimeUnit.HOURS)
abstract class DatabasePair {

    static final Duration LIMIT = ClusterUnderTest.START;
    static final String PROMOTION = "role( Secondary -> Primary )";
    private static final int SOME_ROWS = 20;

    final int runs = Integer.parseInt(System.getenv().getOrDefault("QUORATE_RUNS", "1"));
    final MysqlDrbd example = new MysqlDrbd(ClusterUnderTest.HOME);
    ClusterUnderTest test;
    Poller writer;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void openLab() throws IOException {
        test = ClusterUnderTest.setUp(MysqlDrbd.pair(), List.of());
        writer = example.poll(test.lab());
    }

    @AfterAll
    void end() {
        writer.close();
        test.close();
    }

    void finish(String event, long begun) throws IOException {
        var silence = ClusterUnderTest.silence(writer, begun);
        mend();
        int rows = writer.good();
        assertThat(MysqlDrbd.missingUpTo(test.lab(), rows)).as("acknowledged rows that are lost").isEmpty();
        assertThat(test.lab().nodes()).flatExtracting(node -> ((MachineNode) node).kernelLog())
                .noneMatch(line -> line.contains("Split-Brain"));
        ProgressPrinter.say(String.format(Locale.ROOT, "%s: no row for %.1f s; %d rows, none lost", event,
                silence.toMillis() / 1000.0, rows));
    }

    void mend() throws IOException {
        test.mend();
        awaitRows();
        test.await("both disks are in sync", LIMIT, () -> MysqlDrbd.isInSync(serving()));
        test.await("either disk may be promoted", LIMIT,
                () -> !test.crm(serving(), "configure", "show").text().contains("drbd-fence-by-handler"));
    }

    MachineNode serving() {
        return (MachineNode) test.node(writer.since(Long.MIN_VALUE).reversed().stream()
                .filter(Poller.Answer::ok).findFirst().orElseThrow().text());
    }

    void awaitRows() {
        int rows = writer.good() + SOME_ROWS;
        test.await("row " + rows + " is written", LIMIT, () -> writer.good() >= rows);
    }
}
