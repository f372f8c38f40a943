package org.quorate.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.demo.LabCluster;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.Output;

/** This checkout's distribution, as {@code quorated setup} configures it. */
final class QuorateStack implements Stack {

    private static final Duration DYING = Duration.ofSeconds(10);

    private final LabCluster cluster;

    QuorateStack(Lab lab) throws IOException {
        cluster = LabCluster.setUp(lab,
                new LabCluster.Plan("compare", ClusterUnderTest.HOME, List.of(), LabCluster.Security.TLS));
    }

    @Override
    public LabProcess start(LabNode node) throws IOException {
        return cluster.startDaemon(node);
    }

    @Override
    public void killDaemon(LabNode node) throws IOException {
        cluster.daemon(node).signal("KILL");
        afterDeath(node);
    }

    @Override
    public void afterDeath(LabNode node) throws IOException {
        if (cluster.daemon(node).waitFor(DYING).isEmpty()) {
            throw new IOException("the daemon of " + node.name() + " still runs");
        }
        NodeScript.run(node, "\"$1\" guard --settings \"$2\"",
                cluster.home().resolve("bin/quorated").toString(),
                cluster.folder(node).resolve("quorated.conf").toString());
    }

    @Override
    public Output crm(LabNode node, String... words) throws IOException {
        return cluster.crm(node, words);
    }

    @Override
    public List<String> statusCommand(LabNode node) {
        return List.of("env", "QUORATE_SETTINGS=" + cluster.folder(node).resolve("quorated.conf"),
                cluster.home().resolve("bin/crm").toString(), "status");
    }

    @Override
    public Optional<String> dc(LabNode node) {
        return Optional.of(view(node).dc()).filter(name -> !name.isEmpty());
    }

    @Override
    public boolean isSettled(List<LabNode> members) {
        return members.stream().map(this::view)
                .allMatch(view -> view.isQuorate() && view.isSettled() && view.members() == members.size()
                        && members.stream().map(LabNode::name).allMatch(view::isMember));
    }

    @Override
    public Optional<Duration> agentTime(LabNode node, long from, long until) throws IOException {
        return Optional.of(AgentTime.of(cluster, node, from, until));
    }

    private View view(LabNode node) {
        return cluster.status(node).map(View::of).orElse(View.NOTHING);
    }

    @Override
    public String logTail(LabNode node, int lines) {
        return cluster.logTail(node, lines);
    }
}
