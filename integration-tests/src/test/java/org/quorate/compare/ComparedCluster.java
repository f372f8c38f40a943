package org.quorate.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.quorate.cluster.ClusterUnderTest.Preparation;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.Output;

/**
 * Either product at its defaults on the lab nodes n1, n2 and n3, with the fence agent {@code fence_lab}
 * installed. The faults are those of {@link LabNode}. Nothing restarts a daemon but {@link #mend()}.
 */
public final class ComparedCluster implements AutoCloseable {

    public static final LabPlan NODES = LabPlan.of("n1", "n2", "n3");
    /** The configuration of a fence device for all nodes. */
    public static final String FENCE_DEVICE = """
            primitive power stonith:fence_lab params pcmk_host_list="n1 n2 n3"
            """;

    private static final Duration SETTLING = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int LOG_LINES = 25;

    private final Stack.Product product;
    private final Lab lab;
    private final Stack stack;
    private final Preparation preparation;
    private final PowerSwitch power;
    private final Map<LabNode, LabProcess> daemons = new ConcurrentHashMap<>();

    private ComparedCluster(Stack.Product product, Lab lab, Preparation preparation) throws IOException {
        this.product = product;
        this.lab = lab;
        this.preparation = preparation;
        this.stack = product.setUp(lab);
        this.power = new PowerSwitch(lab);
    }

    /**
     * Starts a cluster without resources and waits until it has settled. Pacemaker needs 20 s for that.
     *
     * @param preparation runs on a node before each start of its daemons
     */
    public static ComparedCluster start(Stack.Product product, Preparation preparation) throws IOException {
        return start(product, NODES, preparation);
    }

    /** Like {@link #start(Stack.Product, Preparation)}, with a variant of {@link #NODES}. */
    public static ComparedCluster start(Stack.Product product, LabPlan plan, Preparation preparation)
            throws IOException {
        var lab = Lab.open(plan);
        try {
            var cluster = new ComparedCluster(product, lab, preparation);
            cluster.mend();
            return cluster;
        } catch (IOException | AssertionError e) {
            lab.close();
            throw e;
        }
    }

    public Stack.Product product() {
        return product;
    }

    public Lab lab() {
        return lab;
    }

    public Stack stack() {
        return stack;
    }

    public PowerSwitch power() {
        return power;
    }

    /** The nodes whose daemons run. */
    public List<LabNode> up() {
        return lab.nodes().stream()
                .filter(node -> node.isAlive() && daemons.containsKey(node) && daemon(node).isAlive())
                .toList();
    }

    /** What {@link Stack#start} last returned for a node. */
    public LabProcess daemon(LabNode node) {
        var daemon = daemons.get(node);
        if (daemon == null) {
            throw new IllegalStateException("no daemon was started on " + node.name());
        }
        return daemon;
    }

    /** Adds or replaces objects, without waiting for the effect. Warnings do not stop it. */
    public void load(String configuration) throws IOException {
        var node = up().getFirst();
        var file = node.disk().resolve("load.crm");
        Files.writeString(node.seenFromHere(file), configuration);
        crm(node, "--force", "configure", "load", "update", file.toString());
    }

    /** Runs a command that must succeed, on the first node that is up. */
    public Output crm(String... words) throws IOException {
        return crm(up().getFirst(), words);
    }

    public Output crm(LabNode node, String... words) throws IOException {
        var output = stack.crm(node, words);
        if (!output.succeeded()) {
            throw new IOException(product.title() + ": crm " + String.join(" ", words) + " exited with "
                    + output.exit() + ": " + output.text().strip());
        }
        return output;
    }

    /** Powers on every node that is off, and starts the daemons that do not run. */
    public void startWhatIsDown() throws IOException {
        for (var node : lab.nodes()) {
            start(node);
        }
    }

    /** Powers a node on if it is off, and starts its daemons unless they run. */
    public void start(LabNode node) throws IOException {
        synchronized (lab) {
            if (!node.isAlive()) {
                node.revive();
            }
            if (!up().contains(node)) {
                PowerSwitch.install(node);
                preparation.prepare(node);
                daemons.put(node, stack.start(node));
            }
        }
    }

    /** Starts what is down until all three nodes are members and the cluster has settled. */
    public void mend() {
        awaitTwice("all nodes are members and all is settled", () -> {
            startWhatIsDown();
            return stack.isSettled(lab.nodes());
        });
    }

    /** Waits until the nodes that are up are the members, and the DC has nothing to do. */
    public void awaitSettled() {
        awaitTwice("all is settled", () -> stack.isSettled(up()));
    }

    /** One look is not enough, because a DC is idle for a moment between a change and its reaction. */
    private void awaitTwice(String what, Callable<Boolean> condition) {
        await(what, SETTLING, () -> {
            if (!condition.call()) {
                return false;
            }
            Thread.sleep(POLL);
            return condition.call();
        });
    }

    /** Waits for a condition. A failure shows each node's last log lines. */
    public void await(String what, Duration limit, Callable<Boolean> condition) {
        try {
            Awaitility.await(what).dontCatchUncaughtExceptions().pollInSameThread().pollInterval(POLL)
                    .pollDelay(Duration.ZERO).atMost(limit).until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(product.title() + ": waited " + limit.toSeconds()
                    + " s without success until " + what + logTails(LOG_LINES), e);
        }
    }

    /** The last lines of each node's log. */
    public String logTails(int lines) {
        var text = new StringBuilder();
        for (var node : lab.nodes()) {
            text.append("\n--- ").append(node.name()).append('\n');
            try {
                text.append(stack.logTail(node, lines));
            } catch (IOException e) {
                text.append("(no log: ").append(e.getMessage()).append(')');
            }
        }
        return text.toString();
    }

    @Override
    public void close() {
        power.close();
        lab.close();
    }
}
