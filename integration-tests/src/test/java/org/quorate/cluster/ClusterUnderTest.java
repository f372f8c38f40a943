package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.demo.LabCluster;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.demo.WebVip;
import org.quorate.crmsh.lab.NamespaceSupport;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Output;
import org.quorate.crmsh.lab.Poller;

/** A cluster of the distribution's daemons in namespaces, with methods to control and query it. */
public final class ClusterUnderTest implements AutoCloseable {

    public static final Path HOME = Path.of(System.getProperty("quorate.home", "../target/quorate"))
            .toAbsolutePath()
            .normalize();
    public static final Duration START = Duration.ofSeconds(50);
    public static final Duration RECOVERY = Duration.ofSeconds(30);
    /** What a virtual machine's kernel says when softdog resets it. */
    public static final String RESET = "softdog: Initiating system reboot";
    private static final Duration POLL = Duration.ofMillis(20);
    /** A long wait looks less often, because each look costs the daemons a status. */
    private static final long MOST_SLOWING_MS = 80;
    /**
     * These tests check behaviour, not speed. On a busy build machine, a daemon may get no processor for
     * longer than the default of 500 ms.
     */
    public static final Duration DETECTION = Duration.ofSeconds(2);

    /** Prepares a node before its daemon starts. */
    @FunctionalInterface
    public interface Preparation {

        void prepare(LabNode node) throws IOException;
    }

    /** The factor for timeouts on virtual machines. */
    private static final int SLOWER_MACHINES = 6;

    private final LabCluster cluster;
    private Preparation preparation = _ -> {};

    private ClusterUnderTest(LabCluster cluster) {
        this.cluster = cluster;
    }

    /** Sets a cluster up without starting it. Fails rather than skips if namespaces are unavailable. */
    public static ClusterUnderTest setUp(List<String> nodes, List<String> arbiters) throws IOException {
        var all = new ArrayList<>(nodes);
        all.addAll(arbiters);
        return setUp(new LabPlan(all, List.of(), null), arbiters);
    }

    /** Sets up the nodes of a plan without starting them. The plan may include virtual machines. */
    public static ClusterUnderTest setUp(LabPlan plan, List<String> arbiters) throws IOException {
        return setUp(HOME, plan, arbiters);
    }

    private static ClusterUnderTest setUp(Path home, LabPlan plan, List<String> arbiters) throws IOException {
        assertThat(Lab.detect()).as("what this machine allows")
                .isInstanceOf(NamespaceSupport.Namespaces.class);
        var lab = Lab.open(plan);
        try {
            return new ClusterUnderTest(LabCluster.setUp(lab,
                    new LabCluster.Plan("test", home, arbiters, LabCluster.Security.TLS)));
        } catch (IOException e) {
            lab.close();
            throw e;
        }
    }

    /** Starts a cluster, and waits until all nodes are members and it has settled. */
    public static ClusterUnderTest start(List<String> nodes, List<String> arbiters) throws IOException {
        return start(nodes, arbiters, _ -> {});
    }

    /**
     * Like {@link #start(List, List)}, for nodes that need preparation.
     *
     * @param preparation runs on a node before each start of its daemon
     */
    public static ClusterUnderTest start(List<String> nodes, List<String> arbiters, Preparation preparation)
            throws IOException {
        return start(setUp(nodes, arbiters), preparation);
    }

    private static ClusterUnderTest start(ClusterUnderTest made, Preparation preparation) throws IOException {
        made.prepareWith(preparation);
        try {
            made.begin();
            return made;
        } catch (IOException | AssertionError e) {
            made.close();
            throw e;
        }
    }

    /** Starts the daemons of a cluster that is set up, and waits until it has settled. */
    public void begin() throws IOException {
        startStoppedDaemons(new TreeMap<>());
        raiseFailureDetection();
        mend();
    }

    /** Sets the preparation that runs on a node before each start of its daemon. */
    public void prepareWith(Preparation what) {
        preparation = what;
    }

    /** Raises failure detection, which lets the cluster settle on a busy machine. */
    private void raiseFailureDetection() {
        await("the cluster takes a property", START, () -> {
            startStoppedDaemons(new TreeMap<>());
            var first = lab().nodes().getFirst();
            // Each attempt starts a JVM, which takes the processor from the starting daemons.
            return (first instanceof MachineNode || cluster.status(first).isPresent())
                    && cluster.crm(first, "configure", "property",
                            "failure-detection=" + DETECTION.toSeconds() + "s").succeeded();
        });
    }

    private boolean hasMachines() {
        return lab().nodes().stream().anyMatch(MachineNode.class::isInstance);
    }

    /** Starts a node's daemon without waiting for it. */
    public LabProcess startDaemon(LabNode node) throws IOException {
        preparation.prepare(node);
        return cluster.startDaemon(node);
    }

    /**
     * Replaces a voter whose data is unusable, with the commands that the shell prints. First waits for any
     * earlier change of voters to settle.
     */
    public void replace(LabNode node) throws IOException {
        awaitView(node.name() + " is lost, and one of the others leads", RECOVERY,
                view -> !view.isMember(node.name()) && !view.dc().isEmpty());
        await("no change of the voters is under way", RECOVERY,
                () -> !cluster.status(another(node)).orElseThrow().field("quorum").flag("settling", false));
        await("the resources of " + node.name() + " are taken over", RECOVERY,
                () -> cluster.status(another(node)).map(View::of)
                        .filter(view -> !view.isMember(node.name()) && view.isSettled()).isPresent());
        var said = crm(another(node), "cluster", "replace", node.name());
        var line = said.text().lines().map(String::strip).filter(each -> each.startsWith("quorated rejoin"))
                .findFirst().orElseThrow(() -> new AssertionError("no command for the node: " + said.text()));
        rejoin(node, line);
    }

    /** Types a {@code quorated rejoin} command on the node. */
    void rejoin(LabNode node, String line) throws IOException {
        var words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.set(0, cluster.home().resolve("bin").resolve(words.getFirst()).toString());
        words.addAll(List.of("--settings", cluster.folder(node).resolve("quorated.conf").toString()));
        var output = node.exec(words.toArray(String[]::new));
        assertThat(output.exit()).as(output.text()).isZero();
    }

    /** Three nodes that run the distribution in that folder. */
    public static ClusterUnderTest ofThree(Path home) throws IOException {
        return start(setUp(home, new LabPlan(List.of("n1", "n2", "n3"), List.of(), null), List.of()),
                _ -> {});
    }

    public static ClusterUnderTest ofThree() throws IOException {
        return start(List.of("n1", "n2", "n3"), List.of());
    }

    public LabCluster cluster() {
        return cluster;
    }

    public Lab lab() {
        return cluster.lab();
    }

    public LabNode node(String name) {
        return lab().node(name);
    }

    /**
     * Turns a node off unless it is. The lab's lock keeps that apart from what a {@link PowerSwitch} does.
     */
    public void powerOff(LabNode node) throws IOException {
        synchronized (lab()) {
            if (node.isAlive()) {
                node.kill9();
            }
        }
    }

    /** Revives all nodes and daemons, and waits until the cluster has settled. */
    public void mend() {
        var down = new TreeMap<String, Long>();
        await("all nodes are members and all is settled", START, () -> {
            startStoppedDaemons(down);
            var view = view();
            return view.isQuorate() && view.isSettled() && view.members() == lab().nodes().size()
                    && doAllAnswer() && down.entrySet().stream()
                            .allMatch(node -> incarnation(node.getKey()) != node.getValue());
        });
    }

    /** The node's known incarnation, or 0. */
    private long incarnation(String node) {
        return cluster.status().stream().flatMap(status -> status.list("nodes", each -> each).stream())
                .filter(each -> each.text("node").equals(node))
                .mapToLong(each -> each.whole("incarnation", 0)).findFirst().orElse(0);
    }

    /**
     * Whether every daemon answers. Membership does not prove that, because a restarted daemon's old
     * incarnation may still be a member. Virtual machines cannot be queried from here and are skipped.
     */
    private boolean doAllAnswer() {
        return lab().nodes().stream()
                .allMatch(node -> node instanceof MachineNode || cluster.status(node).isPresent());
    }

    /** Acts as a supervisor. Also restarts a daemon that its guardian killed on an overloaded machine. */
    private void startStoppedDaemons(Map<String, Long> down) throws IOException {
        for (var node : lab().nodes()) {
            synchronized (lab()) {
                if (!node.isAlive()) {
                    node.revive();
                }
                if (!cluster.isUp(node)) {
                    // The node's old incarnation stays a member until the loss is detected.
                    down.put(node.name(), incarnation(node.name()));
                    startDaemon(node);
                }
            }
        }
    }

    /** Loads the example and waits until the client is served. */
    public WebVip loadWebVip(Poller poller) throws IOException {
        var service = WebVip.of(HOME, lab());
        var begun = System.nanoTime();
        var node = lab().nodes().getFirst();
        crm(node, "configure", "load", "update", service.writeTo(node).toString());
        await("the service answers", RECOVERY, () -> poller.firstGoodSince(begun).isPresent());
        awaitSettled();
        return service;
    }

    /** Waits for the DC's planned move away from a resource. An attempt that fails is repeated after 10 s. */
    public void awaitDcAwayFrom(String resource) {
        var active = active(resource).name();
        await("every node has a DC other than " + active, START, () -> lab().nodes().stream()
                .allMatch(node -> cluster.status(node).map(status -> View.of(status).dc())
                        .filter(dc -> !dc.isEmpty() && !dc.equals(active)).isPresent()));
    }

    /** Runs a command that must succeed. A failure shows each daemon's last log lines. */
    public Output crm(LabNode node, String... words) throws IOException {
        Output output;
        try {
            output = cluster.crm(node, words);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + logTail(), e);
        }
        assertThat(output.exit())
                .as(() -> "crm " + String.join(" ", words) + ": " + output.text() + logTail()).isZero();
        return output;
    }

    public JsonAt status() {
        return cluster.status().orElseThrow(() -> new AssertionError("no daemon answers"));
    }

    public View view() {
        return cluster.status().map(View::of).orElse(View.NOTHING);
    }

    /** The status of one primitive. */
    public JsonAt resource(String name) {
        return status().list("resources", each -> each).stream()
                .filter(each -> each.text("primitive", "").equals(name)).findFirst()
                .orElseThrow(() -> new AssertionError("no resource " + name));
    }

    public LabNode active(String resource) {
        var place = view().places().get(resource);
        assertThat(place).as("where %s runs", resource).isNotNull();
        return node(String.valueOf(place));
    }

    /** The DC. A node knows of none while leadership is handed over, which may follow any settled moment. */
    public LabNode leader() {
        var dc = new AtomicReference<String>("");
        await("a DC is known", RECOVERY, () -> !dc.updateAndGet(_ -> view().dc()).isEmpty());
        return node(dc.get());
    }

    /** A living node other than these. */
    public LabNode another(LabNode... not) {
        return cluster.up().stream().filter(node -> !List.of(not).contains(node)).findFirst().orElseThrow();
    }

    public void awaitSettled() {
        awaitView("all is settled", RECOVERY, View::isSettled);
    }

    public void awaitView(String what, Duration limit, Predicate<View> condition) {
        await(what, limit, () -> condition.test(view()));
    }

    /** Waits for a condition. A failure shows the condition, the status and each daemon's last log lines. */
    public void await(String what, Duration limit, java.util.concurrent.Callable<Boolean> condition) {
        var longest = limit.multipliedBy(hasMachines() ? SLOWER_MACHINES : 1);
        try {
            org.awaitility.Awaitility.await(what)
                    .pollInterval((look, _) -> POLL.plusMillis(Math.min(3L * look, MOST_SLOWING_MS)))
                    .pollDelay(Duration.ZERO).atMost(longest)
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "waited " + longest.toSeconds() + " s without success until " + what + "\n" + view()
                            + logTail(),
                    e);
        }
    }

    private String logTail() {
        var words = new StringBuilder();
        for (var node : lab().nodes()) {
            words.append("\n--- ").append(node.name()).append('\n').append(cluster.logTail(node, 15));
            if (!(node instanceof MachineNode) && node.isAlive()) {
                words.append(guardianLog(node));
            }
            if (node instanceof MachineNode machine) {
                var kernel = machine.kernelLog();
                words.append(machine.isAlive() ? "\nThe machine is on:\n" : "\nThe machine is off:\n")
                        .append(String.join("\n",
                                kernel.subList(Math.max(0, kernel.size() - 120), kernel.size())));
            }
        }
        return words.toString();
    }

    /** It says why a daemon was killed. */
    private static String guardianLog(LabNode node) {
        try {
            return "\n" + Files.readString(node.seenFromHere(Path.of("/run/quorate/guardian.log")));
        } catch (IOException _) {
            return "";
        }
    }

    /** The complete daemon log of a node. */
    public String log(LabNode node) throws IOException {
        return Files.readString(node.seenFromHere(cluster.log(node)));
    }

    public void awaitLog(LabNode node, String pattern) {
        var wanted = java.util.regex.Pattern.compile(pattern);
        await(node.name() + " says " + pattern, RECOVERY, () -> wanted.matcher(log(node)).find());
    }

    /** The pid of the example's web server, in its node's namespace. */
    public String webServerPid(LabNode node) throws IOException {
        return WebVip.serverPid(node);
    }

    @Override
    public void close() {
        lab().close();
    }

    /** The client's longest time without an answer. */
    public static Duration silence(Poller poller, long since) {
        return poller.longestOutageSince(since).map(Poller.Outage::duration).orElse(Duration.ZERO);
    }
}
