package org.quorate.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Poller;
import org.quorate.faults.RoundRecord.Shot;

/**
 * MySQL on DRBD in two virtual machines, while a client inserts rows. As in config-examples, they have an
 * arbiter and watchdogs, or are a pair with fence devices or a witness.
 */
final class DatabaseCluster extends DrbdCluster {

    private static final Duration CALL = Duration.ofSeconds(20);

    private final StormShape shape;
    private final MysqlDrbd example = new MysqlDrbd(ClusterUnderTest.HOME);
    private final Poller writer;

    DatabaseCluster(StormShape shape) throws IOException {
        super(shape, LabPlan.Init.LAB, new MysqlDrbd(ClusterUnderTest.HOME)::prepare);
        this.shape = shape;
        writer = example.poll(lab());
        checkDataWith(() -> faultOfTheData().stream().toList());
    }

    /** Creates the database, and boots the nodes. */
    void switchOn() throws IOException {
        example.install(lab());
        if (shape != StormShape.FENCED_PAIR) {
            MysqlDrbd.enableWatchdogs(test().cluster());
        }
        for (var node : lab().nodes()) {
            example.prepare(node);
        }
        example.makeDatabase(lab());
        bootAll();
    }

    /** The examples' resources, as a file on n2. */
    String configuration() throws IOException {
        var node = lab().node("n2");
        Files.writeString(file(node, "storm.crm"),
                (shape == StormShape.FENCED_PAIR ? PowerSwitch.inThePairsExample() : "")
                        + Files.readString(node.seenFromHere(example.writeTo(node)))
                        + "property failure-detection=" + detection() + "\n");
        return node.disk().resolve("storm.crm").toString();
    }

    boolean hasServed() {
        return writer.good() > 0;
    }

    private Optional<String> faultOfTheData() {
        var serving = writer.last().filter(Poller.Answer::ok).map(answer -> lab().node(answer.text()));
        try {
            if (serving.isEmpty() || !MysqlDrbd.isInSync((MachineNode) serving.get())) {
                return Optional.of("the client's rows do not reach both disks");
            }
            var cib = call(serving.get(), CALL, "/v1/cib");
            if (!cib.succeeded() || cib.text().contains("drbd-fence-by-handler")) {
                return Optional.of("DRBD still bans the promotion of a disk");
            }
            return Optional.of(MysqlDrbd.missingUpTo(lab(), writer.good())).filter(rows -> !rows.isEmpty())
                    .map(rows -> rows.size() + " acknowledged rows are lost, from row " + rows.getFirst());
        } catch (IOException | IllegalStateException e) {
            return Optional.of("the database cannot be checked: " + e.getMessage());
        }
    }

    String summary() {
        long resets = shots().stream().filter(shot -> shot.means() == Shot.Means.WATCHDOG).count();
        return "acknowledged rows: " + writer.good() + ", fencings: " + (shots().size() - resets)
                + ", resets: " + resets;
    }

    @Override
    public void close() throws IOException {
        writer.close();
        super.close();
    }
}
