package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.ClusterUnderTest.Preparation;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Poller;
import org.quorate.faults.ProgressPrinter;

/**
 * MySQL on DRBD in the two virtual machines of a lab, with a client that keeps inserting rows. The caller
 * owns the lab, and chooses what manages the database.
 */
public final class DatabaseRig implements AutoCloseable {

    /** What a kernel logs when its disk is promoted. */
    public static final String PROMOTION = "role( Secondary -> Primary )";
    /** The id of a ban by DRBD's handler begins with this. */
    public static final String BAN = "drbd-fence-by-handler";
    /** A test writes this to the kernels' logs after it has repaired its deliberate split brain. */
    static final String MENDED = "the split brain of a test is mended";
    static final Duration LIMIT = ClusterUnderTest.START;

    private static final MysqlDrbd EXAMPLE = new MysqlDrbd(ClusterUnderTest.HOME);
    private static final int SOME_ROWS = 20;

    private final Lab lab;
    private final Poller writer;

    public DatabaseRig(Lab lab) throws IOException {
        this.lab = lab;
        writer = EXAMPLE.poll(lab);
    }

    /** How often a trial repeats each event. */
    static int runs() {
        return Integer.parseInt(System.getenv().getOrDefault("QUORATE_RUNS", "1"));
    }

    /** A machine needs this after each boot. */
    public static void prepare(LabNode node) throws IOException {
        EXAMPLE.prepare(node);
    }

    /** Creates the database, for a caller that starts the daemons itself. */
    public void create() throws IOException {
        EXAMPLE.install(lab);
        for (var node : lab.nodes()) {
            prepare(node);
        }
        EXAMPLE.makeDatabase(lab);
    }

    /**
     * Creates the database, and waits until the cluster has formed. It has no resources yet.
     *
     * @param more runs on each node now and after each boot
     */
    void start(ClusterUnderTest test, Preparation more) throws IOException {
        for (var node : lab.nodes()) {
            more.prepare(node);
        }
        EXAMPLE.start(test.cluster());
        test.prepareWith(node -> {
            prepare(node);
            more.prepare(node);
        });
        test.mend();
    }

    /** The example's resources. */
    public String configuration() throws IOException {
        var node = lab.nodes().getFirst();
        return Files.readString(node.seenFromHere(EXAMPLE.writeTo(node)));
    }

    void load(ClusterUnderTest test, LabNode node, String configuration) throws IOException {
        var file = node.disk().resolve("loaded.crm");
        Files.writeString(node.seenFromHere(file), configuration);
        test.crm(node, "configure", "load", "update", file.toString());
    }

    public Poller writer() {
        return writer;
    }

    public List<MachineNode> machines() {
        return lab.nodes().stream().filter(MachineNode.class::isInstance).map(MachineNode.class::cast)
                .toList();
    }

    /** The machine that acknowledged the last row. */
    public MachineNode serving() {
        return (MachineNode) lab.node(writer.since(Long.MIN_VALUE).reversed().stream()
                .filter(Poller.Answer::ok).findFirst().orElseThrow().text());
    }

    public boolean isServing() {
        return writer.last().filter(Poller.Answer::ok).isPresent();
    }

    public boolean isServingFromBothDisks() throws IOException {
        return isServing() && serving().isAlive() && MysqlDrbd.isInSync(serving());
    }

    /** The acknowledged rows that the database lacks. */
    public SortedSet<Integer> lostRows() throws IOException {
        return MysqlDrbd.missingUpTo(lab, writer.good());
    }

    void awaitRows(ClusterUnderTest test) {
        int rows = writer.good() + SOME_ROWS;
        test.await("row " + rows + " is written", LIMIT, () -> writer.good() >= rows);
    }

    void awaitOther(ClusterUnderTest test, LabNode not, long since) {
        test.await("the other machine serves", LIMIT, () -> writer.firstFromAnother(not, since).isPresent());
    }

    /** Starts what is down, and waits until the cluster could fail over again. */
    void mend(ClusterUnderTest test) {
        test.mend();
        awaitRows(test);
        test.await("both disks are in sync", LIMIT, this::isServingFromBothDisks);
        test.await("either disk may be promoted", LIMIT,
                () -> !test.crm(lab.nodes().getLast(), "configure", "show").text().contains(BAN));
    }

    /** Mends the cluster after an event. No acknowledged row may be lost, and DRBD finds no split brain. */
    void finish(ClusterUnderTest test, String event, long begun) throws IOException {
        var silence = ClusterUnderTest.silence(writer, begun);
        mend(test);
        assertThat(lostRows()).as("acknowledged rows that are lost").isEmpty();
        for (var machine : machines()) {
            assertThat(machine.kernelLog().reversed().stream().takeWhile(line -> !line.contains(MENDED)))
                    .noneMatch(line -> line.contains("Split-Brain"));
        }
        ProgressPrinter.say(String.format(Locale.ROOT, "%s: no row for %.1f s; %d rows, none lost", event,
                silence.toMillis() / 1000.0, writer.good()));
    }

    @Override
    public void close() {
        writer.close();
    }
}
