package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.machines.DatabaseRig.LIMIT;
import static org.quorate.machines.DatabaseRig.PROMOTION;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Output;
import org.quorate.faults.ProgressPrinter;
import org.quorate.witness.LabWitness;

/** {@code ./verify --pair RUNS WITNESS}: softdog, and the witness that {@code QUORATE_WITNESS} names. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 3, unit = TimeUnit.HOURS)
class WitnessTrial {

    private final int runs = DatabaseRig.runs();
    private ClusterUnderTest test;
    private DatabaseRig database;
    private final String kind = System.getenv().getOrDefault("QUORATE_WITNESS", "disk");
    private LabWitness witness;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void start() throws IOException {
        test = ClusterUnderTest.setUp(MysqlDrbd.pair(), List.of());
        database = new DatabaseRig(test.lab());
        MysqlDrbd.enableWatchdogs(test.cluster());
        database.start(test, _ -> {});
        var node = test.node("n1");
        witness = LabWitness.open(test, kind);
        var added = witness.add().text();
        assertThat(added).contains("survives");
        ProgressPrinter.say(added);
        database.load(test, node, database.configuration());
        if (kind.equals("azurite")) {
            test.crm(node, "configure", "load", "update",
                    ClusterUnderTest.HOME + "/config-examples/mysql-drbd-azure/mysql-drbd-azure.crm");
        }
        mend();
    }

    @AfterAll
    void end() {
        database.close();
        test.close();
    }

    private void mend() {
        database.mend(test);
        awaitWitness("both have submitted", LabWitness::servesBoth);
    }

    private void finish(String event, long begun) throws IOException {
        database.finish(test, event, begun);
        awaitWitness("both have submitted", LabWitness::servesBoth);
    }

    private void awaitWitness(String what, Predicate<JsonAt> condition) {
        test.await(what, LIMIT,
                () -> test.cluster().get(database.serving(), "/v1/cluster/witness").filter(condition)
                        .isPresent());
    }

    @Order(1)
    @Test
    void aPowerOffLosesNoAcknowledgedRow() throws IOException {
        for (int run = 1; run <= runs; run++) {
            var lost = database.serving();
            var other = (MachineNode) test.another(lost);
            int known = other.kernelLog().size();
            long off = System.nanoTime();

            lost.kill9();
            test.await("the disk is promoted", LIMIT,
                    () -> other.kernelLog().stream().skip(known).anyMatch(line -> line.contains(PROMOTION)));
            long promotedMs = Duration.ofNanos(System.nanoTime() - off).toMillis();
            database.awaitOther(test, lost, off);

            finish("power-off " + run + ", promoted after " + promotedMs + " ms", off);
        }
    }

    @Order(2)
    @Test
    void aCutCableCostsTheIdleMachine() throws IOException {
        for (int run = 1; run <= runs; run++) {
            var serves = database.serving();
            var idle = (MachineNode) test.another(serves);
            int known = idle.kernelLog().size();
            int logged = test.log(serves).length();
            long begun = System.nanoTime();

            idle.cutTowards(serves);
            serves.cutTowards(idle);
            test.await("the survivor goes on alone", LIMIT,
                    () -> test.log(serves).indexOf("warrant=fenced", logged) >= 0);

            assertThat(idle.kernelLog().stream().skip(known))
                    .anyMatch(line -> line.contains(ClusterUnderTest.RESET))
                    .noneMatch(line -> line.contains(PROMOTION));
            database.awaitRows(test);
            serves.healTowards(idle);
            finish("cut cable " + run, begun);
        }
    }

    /** The witness stays dead for a minute for each run. */
    @Order(3)
    @Test
    void aDeadWitnessAndAShortBlackoutLeaveTheSameProcess() throws IOException, InterruptedException {
        var serves = database.serving();
        var process = serves.exec("pidof", "mariadbd");
        long begun = System.nanoTime();

        witness.fail();
        awaitWitness("both warn",
                said -> said.list("nodes", node -> node.has("trouble")).equals(List.of(true, true)));
        serves.cutLink();
        Thread.sleep(Duration.ofSeconds(3));
        serves.healLink();
        Thread.sleep(Duration.ofMinutes(runs));
        witness.recover();

        assertThat(test.cluster().up()).hasSize(2);
        assertThat(serves.exec("pidof", "mariadbd")).isEqualTo(process).matches(Output::succeeded);
        finish("dead witness and blackout", begun);
    }

    @Order(4)
    @Test
    void withoutPeerAndWitnessBothAreResetAndNoRowIsLost() throws IOException {
        var idle = (MachineNode) test.another(database.serving());
        int known = idle.kernelLog().size();
        long begun = System.nanoTime();

        witness.fail();
        idle.cutLink();
        test.await("both are reset", LIMIT, () -> test.lab().nodes().stream().noneMatch(LabNode::isAlive));
        witness.recover();

        assertThat(idle.kernelLog().stream().skip(known)).noneMatch(line -> line.contains(PROMOTION));
        mend();
        finish("both lost", begun);
    }
}
