package org.quorate.compare.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.compare.AgentTime;
import org.quorate.crmsh.demo.LabCluster;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Output;

/** This checkout's distribution. Commands and queries go to an arbiter, where they are quick. */
final class QuorateOnMachines implements MachineStack {

    private final LabCluster cluster;
    private final Protection protection;

    QuorateOnMachines(Lab lab, Protection protection) throws IOException {
        this.protection = protection;
        cluster = LabCluster.setUp(lab, new LabCluster.Plan("compare", ClusterUnderTest.HOME,
                protection == Protection.DISK ? List.of() : List.of("arb"), LabCluster.Security.TLS));
        if (protection != Protection.DEVICE) {
            MysqlDrbd.enableWatchdogs(cluster);
        }
    }

    @Override
    public LabProcess start(LabNode node) throws IOException {
        return cluster.startDaemon(node);
    }

    @Override
    public void load(String example) throws IOException {
        if (protection == Protection.DISK) {
            crm("cluster", "witness", "add", MachineNode.SHARED_DISK);
        }
        var file = desk().disk().resolve("load.crm");
        Files.writeString(desk().seenFromHere(file),
                example + (protection == Protection.DEVICE ? Protection.DEVICE_CONFIGURATION : ""));
        crm("configure", "load", "update", file.toString());
    }

    @Override
    public void setProperty(String name, String value) throws IOException {
        crm("configure", "property", name + "=" + value);
    }

    /** The check connects to the database, as its clients do. */
    Output drill(String fault, String target) throws IOException {
        return desk().exec(List.of(cluster.home().resolve("bin/crm").toString(), "--settings",
                cluster.folder(desk()).resolve("quorated.conf").toString(), "drill", fault, target, "--yes",
                "--json", "--check", String.join(" ", MysqlDrbd.client()) + " --execute='select 1'"),
                Duration.ofMinutes(6));
    }

    private void crm(String... words) throws IOException {
        var output = cluster.crm(desk(), words);
        if (!output.succeeded()) {
            throw new IOException("crm " + String.join(" ", words) + ": " + output.text().strip());
        }
    }

    @Override
    public boolean isSettled() {
        var view = view();
        return view.isQuorate() && view.isSettled() && view.members() == cluster.lab().nodes().size()
                && (protection != Protection.DISK || cluster.get(desk(), "/v1/cluster/witness")
                        .filter(said -> !said.list("nodes", node -> node.has("trouble")).contains(true))
                        .isPresent());
    }

    @Override
    public boolean hasLost(LabNode machine) {
        var view = protection == Protection.DISK ? View.NOTHING : view();
        return view.isQuorate() && !view.isMember(machine.name());
    }

    @Override
    public Optional<Duration> agentTime(long from, long until) throws IOException {
        crm("cluster", "wait");
        return Optional.of(AgentTime.of(cluster, desk(), from, until));
    }

    private View view() {
        return cluster.status(desk()).map(View::of).orElse(View.NOTHING);
    }

    private LabNode desk() {
        return cluster.shellNodes().stream().findFirst().orElse(cluster.lab().nodes().getLast());
    }
}
