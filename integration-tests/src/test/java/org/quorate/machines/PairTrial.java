package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Poller;
import org.quorate.faults.ProgressPrinter;

/**
 * {@code ./verify --pair RUNS}: the example {@code mysql-drbd-pair} with a client that keeps inserting rows.
 * The number of runs is in the variable {@code QUORATE_RUNS}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 3, unit = TimeUnit.HOURS)
class PairTrial {

    private static final Duration LIMIT = ClusterUnderTest.START;
    private static final int SOME_ROWS = 20;
    private static final String PROMOTION = "role( Secondary -> Primary )";

    private final int runs = Integer.parseInt(System.getenv().getOrDefault("QUORATE_RUNS", "1"));
    private ClusterUnderTest test;
    private PowerSwitch power;
    private Poller writer;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void start() throws IOException {
        test = ClusterUnderTest.setUp(MysqlDrbd.pair(), List.of());
        power = new PowerSwitch(test.lab());
        var example = new MysqlDrbd(ClusterUnderTest.HOME);
        for (var node : test.lab().nodes()) {
            PowerSwitch.install(node);
        }
        example.start(test.cluster());
        test.prepareWith(node -> {
            example.prepare(node);
            PowerSwitch.install(node);
        });
        test.mend();
        var node = test.node("n1");
        var file = node.seenFromHere(example.writeTo(node));
        // A machine stays off until the trial boots it, so that its boot does not slow the takeover down.
        Files.writeString(file,
                PowerSwitch.inThePairsExample()
                        + Files.readString(file)
                        + "property fencing-action=off failure-detection=" + MysqlDrbd.DETECTION.toSeconds()
                        + "s\n");
        test.crm(node, "configure", "load", "update", example.writeTo(node).toString());
        writer = example.poll(test.lab());
        mend();
    }

    @AfterAll
    void end() {
        writer.close();
        power.close();
        test.close();
    }

    @Test
    void aPowerOffLosesNoAcknowledgedRow() throws IOException {
        for (int run = 1; run <= runs; run++) {
            var lost = serving();
            long off = System.nanoTime();

            lost.kill9();
            test.await("the other machine serves", LIMIT,
                    () -> writer.firstFromAnother(lost, off).isPresent());

            assertThat(power.shots()).extracting(PowerSwitch.Shot::node).containsOnly(lost.name());
            finish("power-off " + run, off);
        }
    }

    /** The machine that is cut off is the idle one and the serving one in turn, and both reach the switch. */
    @Test
    void aCutCableNeverMakesTwoPrimaries() throws IOException {
        for (int run = 1; run <= runs; run++) {
            var serves = serving();
            var idle = (MachineNode) test.another(serves);
            var cut = run % 2 == 0 ? idle : serves;
            int known = idle.kernelLog().size();
            long begun = System.nanoTime();

            cut.cutLink();
            test.await("a machine is fenced", LIMIT, () -> !power.shots().isEmpty());
            test.await("the survivor goes on alone", LIMIT,
                    () -> test.log(serves).lines().toList().reversed().stream()
                            .takeWhile(line -> !line.contains("is being fenced"))
                            .anyMatch(line -> line.contains("goes on alone")));
            cut.healLink();
            awaitRows();

            assertThat(power.shots()).extracting(PowerSwitch.Shot::node).containsOnly(idle.name());
            assertThat(idle.kernelLog().stream().skip(known)).noneMatch(line -> line.contains(PROMOTION));
            assertThat(writer.firstFromAnother(serves, begun)).isEmpty();
            finish("cut cable " + run, begun);
        }
    }

    private void finish(String event, long begun) throws IOException {
        var silence = ClusterUnderTest.silence(writer, begun);
        mend();
        int rows = writer.good();
        assertThat(MysqlDrbd.missingUpTo(test.lab(), rows)).as("acknowledged rows that are lost").isEmpty();
        assertThat(test.lab().nodes()).flatExtracting(node -> ((MachineNode) node).kernelLog())
                .noneMatch(line -> line.contains("Split-Brain"));
        ProgressPrinter.say(String.format(Locale.ROOT, "%s: no row for %.1f s; %d rows, none lost", event,
                silence.toMillis() / 1000.0, rows));
    }

    private void mend() throws IOException {
        test.mend();
        awaitRows();
        test.await("both disks are in sync", LIMIT, () -> MysqlDrbd.isInSync(serving()));
        test.await("either disk may be promoted", LIMIT,
                () -> !test.crm(serving(), "configure", "show").text().contains("drbd-fence-by-handler"));
        power.forget();
    }

    private MachineNode serving() {
        return (MachineNode) test.node(writer.since(Long.MIN_VALUE).reversed().stream()
                .filter(Poller.Answer::ok).findFirst().orElseThrow().text());
    }

    private void awaitRows() {
        int rows = writer.good() + SOME_ROWS;
        test.await("row " + rows + " is written", LIMIT, () -> writer.good() >= rows);
    }
}
