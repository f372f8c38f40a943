package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.machines.DatabaseRig.LIMIT;
import static org.quorate.machines.DatabaseRig.PROMOTION;

import java.io.IOException;
import java.util.List;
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

/** {@code ./verify --pair RUNS}: the example {@code mysql-drbd-pair} with a power switch. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 3, unit = TimeUnit.HOURS)
class PairTrial {

    private final int runs = DatabaseRig.runs();
    private ClusterUnderTest test;
    private DatabaseRig database;
    private PowerSwitch power;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void start() throws IOException {
        test = ClusterUnderTest.setUp(MysqlDrbd.pair(), List.of());
        database = new DatabaseRig(test.lab());
        power = new PowerSwitch(test.lab());
        database.start(test, PowerSwitch::install);
        // A machine stays off until the trial boots it, so that its boot does not slow the takeover down.
        database.load(test, test.node("n1"),
                PowerSwitch.inThePairsExample() + database.configuration() + "property fencing-action=off\n");
        database.mend(test);
        power.forget();
    }

    @AfterAll
    void end() {
        power.close();
        database.close();
        test.close();
    }

    @Test
    void aPowerOffLosesNoAcknowledgedRow() throws IOException {
        for (int run = 1; run <= runs; run++) {
            var lost = database.serving();
            long off = System.nanoTime();

            lost.kill9();
            database.awaitOther(test, lost, off);

            assertThat(power.shots()).extracting(PowerSwitch.Shot::node).containsOnly(lost.name());
            finish("power-off " + run, off);
        }
    }

    /** The machine that is cut off is the idle one and the serving one in turn, and both reach the switch. */
    @Test
    void aCutCableNeverMakesTwoPrimaries() throws IOException {
        for (int run = 1; run <= runs; run++) {
            var serves = database.serving();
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
            database.awaitRows(test);

            assertThat(power.shots()).extracting(PowerSwitch.Shot::node).containsOnly(idle.name());
            assertThat(idle.kernelLog().stream().skip(known)).noneMatch(line -> line.contains(PROMOTION));
            assertThat(database.writer().firstFromAnother(serves, begun)).isEmpty();
            finish("cut cable " + run, begun);
        }
    }

    private void finish(String event, long begun) throws IOException {
        database.finish(test, event, begun);
        power.forget();
    }
}
