package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.LabNode;

/**
 * Runs the example {@code mysql-drbd} on two machines and an arbiter, with a client that keeps inserting
 * rows. The tests share one cluster. Each starts with a healthy cluster and must lose no row.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@Tag("alone")
@Tag("release")
class DatabaseIT {

    private static final String BAN = DatabaseRig.BAN + "-mysql-disks";
    private static final Pattern STEPS = Pattern
            .compile("type on (?<loses>\\S+): '(?<first>[^']+)' \\(.*?\\), '(?<second>[^']+)';"
                    + " then on (?<keeps>\\S+): '(?<third>[^']+)'");

    private ClusterUnderTest test;
    private DatabaseRig database;
    private long testBegun;

    @BeforeAll
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void start() throws IOException {
        test = ClusterUnderTest.setUp(MysqlDrbd.plan(), List.of("arb"));
        database = new DatabaseRig(test.lab());
        database.start(test, _ -> {});
        database.load(test, test.node("arb"), database.configuration());
        database.awaitRows(test);
    }

    @AfterAll
    void end() {
        database.close();
        test.close();
    }

    @BeforeEach
    void serves() throws IOException {
        database.awaitRows(test);
        test.awaitSettled();
        assertThat(test.cluster().up()).hasSize(3);
        testBegun = System.nanoTime();
    }

    /** After every test the disks must resync without a split brain, and no row may be lost. */
    @AfterEach
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void nothingIsLost(TestInfo finished) throws IOException {
        database.finish(test, finished.getDisplayName(), testBegun);
    }

    /** The storm and the comparisons rely on the same check. */
    @Test
    void aPlantedLossOfARowIsFound() throws IOException {
        renumber(7, -7);
        var missing = database.lostRows();
        renumber(-7, 7);

        assertThat(missing).containsExactly(7);
    }

    private void renumber(int row, int number) throws IOException {
        var words = new ArrayList<>(MysqlDrbd.client());
        words.add("--execute=update written set row = " + number + " where row = " + row);
        var said = test.lab().client().exec(words, ClusterUnderTest.RECOVERY);
        assertThat(said.succeeded()).as(said.text()).isTrue();
    }

    @Test
    @Tag("clusters")
    void theOtherMachineServesWhenOneLosesItsPower() throws IOException {
        var lost = test.active("database");
        var off = System.nanoTime();

        lost.kill9();

        database.awaitOther(test, lost, off);
        test.mend();
        assertThat(test.active("database")).isNotEqualTo(lost);
    }

    /** DRBD calls its handler only once after a resync, and the daemon may be away just then. */
    @Test
    void aBanThatHasOutlastedTheResyncIsLifted() throws IOException {
        var arbiter = test.node("arb");
        test.await("an earlier test's ban is lifted", ClusterUnderTest.RECOVERY, () -> !hasBan());

        test.crm(arbiter, "configure", "location", BAN, "disks", "rule", "$role=Master", "-inf:", "#uname",
                "ne", test.active("database").name());

        test.await("the ban is lifted", ClusterUnderTest.RECOVERY, () -> !hasBan());
    }

    private boolean hasBan() throws IOException {
        return test.crm(test.node("arb"), "configure", "show").text().contains(BAN);
    }

    @Test
    void anOperatorMovesTheDatabaseToTheOtherMachine() throws IOException {
        test.crm(test.lab().nodes().getLast(), "verify");
        var serves = test.active("database");
        var begun = System.nanoTime();

        test.crm(test.node("arb"), "node", "standby", serves.name());

        database.awaitOther(test, serves, begun);
        test.awaitSettled();
        test.crm(test.node("arb"), "node", "online", serves.name());
        test.awaitSettled();
        assertThat(test.active("database")).isNotEqualTo(serves);
        assertThat(test.cluster().up()).as("nothing was reset").hasSize(3);
    }

    /** The machine's disk accepts no writes once the peer is unreachable. Then its watchdog resets it. */
    @Test
    void aMachineThatIsCutOffIsResetBeforeTheOtherOneServes() throws IOException {
        var cut = test.active("database");
        var begun = System.nanoTime();

        cut.cutLink();

        database.awaitOther(test, cut, begun);
        assertThat(cut.isAlive()).as("%s was not reset before", cut.name()).isFalse();
        cut.healLink();
    }

    @Test
    void theArbitersDeathMovesNothing() throws IOException {
        var serves = test.active("database");
        var begun = System.nanoTime();

        test.node("arb").kill9();

        test.await("the machines have given the arbiter up", ClusterUnderTest.RECOVERY,
                () -> (test.log(test.node("n1")) + test.log(test.node("n2"))).contains("lost node=arb"));
        database.awaitRows(test);
        assertThat(database.writer().firstFromAnother(serves, begun)).isEmpty();
        test.mend();
        assertThat(test.active("database")).isEqualTo(serves);
    }

    /** All processes hang, but the kernel keeps running and the disk stays promoted. */
    @Test
    void aMachineThatHangsIsResetBeforeTheOtherOneServes() throws IOException {
        var hangs = test.active("database");
        var begun = System.nanoTime();

        hangs.pause();

        database.awaitOther(test, hangs, begun);
        assertThat(hangs.isAlive()).as("%s was not reset before", hangs.name()).isFalse();
        test.mend();
        assertThat(test.active("database")).isNotEqualTo(hangs);
    }

    /**
     * Writes to the disk of a standby machine and removes its DRBD definition. Then runs the shell's advice
     * verbatim.
     */
    @Test
    void diskProblemsAreReportedWithCommandsThatFixThem() throws IOException {
        var serves = test.active("database");
        var idle = test.node(serves.name().equals("n1") ? "n2" : "n1");
        // Use the arbiter, because each crm command takes seconds on a virtual machine.
        var arbiter = test.node("arb");
        test.crm(arbiter, "node", "standby", idle.name());
        test.awaitSettled();
        type(idle, """
                sed /fencing/d /etc/drbd.d/mysql.res >alone.res
                mv /etc/drbd.d/mysql.res aside.res && set -e
                for step in new-resource new-minor attach 'primary --force'; do
                    drbdadm -c "$PWD/alone.res" $step mysql
                done
                dd if=/dev/zero of=/dev/drbd0 bs=4k count=1 oflag=direct
                drbdadm -c "$PWD/alone.res" secondary mysql
                drbdadm -c "$PWD/alone.res" down mysql""");

        test.crm(arbiter, "node", "online", idle.name());

        awaitWhy("failed", idle.name() + " has no definition of DRBD mysql");
        type(idle, "mv aside.res /etc/drbd.d/mysql.res");
        test.crm(arbiter, "resource", "cleanup", "disk", idle.name());
        var steps = STEPS.matcher(awaitWhy("warnings", "SPLIT BRAIN"));
        assertThat(steps.find()).isTrue();
        assertThat(steps.group("loses")).isEqualTo(idle.name());
        idle.exec("sh", "-c", steps.group("first"));
        type(idle, steps.group("second"));
        type(test.node(steps.group("keeps")), steps.group("third"));
        test.await("the warnings are gone", ClusterUnderTest.RECOVERY,
                () -> test.resource("disk").list("warnings", each -> each).isEmpty());
        for (var machine : List.of(serves, idle)) {
            type(machine, "echo '<3>" + DatabaseRig.MENDED + "' >/dev/kmsg");
        }
    }

    private static void type(LabNode node, String command) throws IOException {
        var output = node.exec("sh", "-c", "cd " + node.disk() + " && " + command);
        assertThat(output.exit()).as("%s: %s: %s", node.name(), command, output.text()).isZero();
    }

    /** Waits for the text in the status, and returns the output of {@code crm resource why}. */
    private String awaitWhy(String field, String says) throws IOException {
        test.await("the status says " + says, ClusterUnderTest.RECOVERY,
                () -> test.resource("disk").list(field, each -> each.text("why", "")).stream()
                        .anyMatch(why -> why.contains(says)));
        var why = test.crm(test.node("arb"), "resource", "why", "disk").text();
        assertThat(why).contains(says);
        return why;
    }
}
