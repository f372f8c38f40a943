package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.MachineNode;

/** {@code ./verify --pair RUNS}: the example {@code mysql-drbd-pair} with a power switch. */
class PairTrial extends DatabasePair {

    private PowerSwitch power;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void start() throws IOException {
        power = new PowerSwitch(test.lab());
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
                        + "property fencing-action=off\n");
        test.crm(node, "configure", "load", "update", example.writeTo(node).toString());
        mend();
    }

    @AfterAll
    void endSwitch() {
        power.close();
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

    @Override
    void mend() throws IOException {
        super.mend();
        power.forget();
    }
}
