package org.quorate.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Output;

/**
 * The human of a round. During the storm it does its chore, and a command may fail. Afterwards it finishes
 * the chore, and types only what the product has told it to.
 */
final class StormOperator {

    private static final Duration LOOK = Duration.ofMillis(200);
    private static final String UNIT_STOPPED = "/run/unit-stopped";
    private static final Pattern REJOIN = Pattern.compile("quorated rejoin --number \\d+");
    private static final Pattern SET_UP = Pattern.compile("quorated setup --join .*");
    private static final Pattern SETTLED = Pattern.compile("\"settled\": ?true");

    private final StormCluster cluster;
    private final StormRound round;
    private final Chore chore;
    private final Duration patience;
    private final Consumer<String> story;
    private volatile boolean isFinished;
    private Optional<String> setUp = Optional.empty();
    private Optional<String> rejoin = Optional.empty();
    private boolean hasRejoined;
    private boolean hasInterrupted;

    StormOperator(StormCluster cluster, StormRound round, Consumer<String> story) {
        this.cluster = cluster;
        this.round = round;
        this.chore = round.chore();
        this.story = story;
        patience = Duration.ofSeconds(20).multipliedBy(round.machine().slowness());
    }

    /** Shuts a node's daemon down, as for a repair. */
    void shutDown(LabNode node) throws IOException {
        require(node, "touch " + UNIT_STOPPED + " && crm cluster stop");
    }

    void startAgain(LabNode node) throws IOException {
        require(node, "rm " + UNIT_STOPPED);
    }

    /** Moves all resources away from a node. */
    void drain(LabNode node) throws IOException {
        require(node, "crm -w node standby && crm -w node online");
    }

    /** As docs/operate/trouble.md says to do it. */
    void restartByHand() throws IOException {
        require(cluster.lab().node("n1"),
                "crm -w maintenance on && /etc/init.d/ledger restart && crm -w maintenance off");
    }

    void startUnit() throws IOException {
        require(cluster.lab().node("n1"), "XDG_RUNTIME_DIR=/run/user/0 systemctl --user start early");
    }

    private void require(LabNode node, String script) throws IOException {
        var said = cluster.type(node, patience.multipliedBy(9), List.of("sh", "-c", script));
        tell(node, script, said);
        if (!said.succeeded()) {
            throw new IOException("before any fault, " + script + " has failed: " + said.text());
        }
    }

    /** Does the chore once. Returns whether the cluster has confirmed all of it, and nothing is to undo. */
    boolean work() throws IOException {
        isFinished = switch (chore.kind()) {
            case NOTHING -> true;
            case MOVE -> crm("resource", "move", chore.target()).succeeded();
            case DELETE -> crm("-F", "configure", "delete", chore.target()).succeeded();
            case CHANGE_GRACE -> crm("resource", "meta", chore.target(), "set", "grace", "2s").succeeded();
            case ROTATE_KEYS -> crm("cluster", "rotate-keys").succeeded();
            case STANDBY, MAINTENANCE -> {
                crm("node", chore.kind() == Chore.Kind.STANDBY ? "standby" : "maintenance", chore.target());
                yield false;
            }
            case RESTART -> restart(cluster.lab().node(chore.target()));
            case UPGRADE -> cluster.lab().nodes().stream().allMatch(this::restart);
            case JOIN -> join();
        };
        return isFinished;
    }

    /**
     * Ends a standby or maintenance, and repeats what the storm has interrupted. Returns whether all is done.
     */
    boolean finish() throws IOException {
        isFinished = isFinished || switch (chore.kind()) {
            case NOTHING, MOVE, RESTART, UPGRADE, ROTATE_KEYS -> true;
            case STANDBY -> crm("node", "online", chore.target()).succeeded();
            case MAINTENANCE -> crm("node", "ready", chore.target()).succeeded();
            case CHANGE_GRACE -> work();
            case DELETE -> work() || isDeleted();
            case JOIN -> join();
        };
        return isFinished;
    }

    boolean hasFinished() {
        return isFinished;
    }

    private boolean isDeleted() {
        var cib = cluster.call(desk(), patience, "/v1/cib");
        return cib.succeeded() && !cib.text().contains("\"" + chore.target() + "-home\"");
    }

    /** The call that {@code crm cluster restart} makes. The supervisor starts the new daemon. */
    private boolean restart(LabNode node) {
        var said = cluster.call(node, patience, "/v1/cluster/restart", "--data", "{\"wait\": \"15s\"}");
        tell(node, "restart", said);
        long end = Micros.now() + Micros.of(patience);
        while (said.succeeded() && Micros.now() < end) {
            Lasting.atLeast(LOOK.multipliedBy(round.machine().slowness()));
            var status = cluster.call(node, patience, "/v1/status").text();
            if (SETTLED.matcher(status).find() && !status.contains("restarting")) {
                return true;
            }
        }
        return false;
    }

    /** Adds an arbiter with the commands that {@code crm cluster add} prints. */
    private boolean join() throws IOException {
        var newcomer = cluster.lab().client();
        if (setUp.isEmpty()) {
            var place = CanaryCluster.withAllLinks(round.machine(),
                    "arbiter " + newcomer.address() + ":7480 " + newcomer.address() + ":7481");
            var said = crm(("cluster add " + Chore.NEWCOMER + " " + place).split(" ", -1)).text();
            // An answer that was lost may have added it.
            setUp = said.contains("already")
                    ? Optional
                            .of("quorated setup --join " + Chore.NEWCOMER + " --number 1 --out DIR " + place)
                    : find(SET_UP, said);
        }
        if (setUp.isEmpty()) {
            return false;
        }
        var script = setUp.get().replace("DIR", "/run/disk/cluster")
                + " --run /run/quorate --log /run/disk/quorated.log && cp -a /run/disk/cluster/"
                + Chore.NEWCOMER
                + " /run/disk/quorate";
        var said = cluster.type(newcomer, patience.multipliedBy(3), List.of("sh", "-c", script));
        tell(newcomer, "quorated setup --join", said);
        if (said.succeeded()) {
            cluster.add(newcomer);
        }
        return said.succeeded();
    }

    /** Does what the manual leaves to a human: see "What the judges allow" in docs/design/faults.md. */
    void followAdvice() throws IOException {
        for (var node : cluster.lab().nodes()) {
            if (round.shape() == StormShape.FENCED_PAIR && !node.isAlive()) {
                story.accept("the operator turns " + node.name() + " on");
                cluster.powerOn(node);
            }
            if (!hasRejoined && round.has(Blow.Kind.RESTORED, node.name()) && Files
                    .readString(node.seenFromHere(cluster.test().cluster().log(node)))
                    .contains("cluster replace")) {
                replace(node);
            }
        }
    }

    private void replace(LabNode node) throws IOException {
        // The unit would start the refused daemon again and again.
        cluster.type(node, patience, List.of("touch", UNIT_STOPPED));
        if (rejoin.isEmpty()) {
            var said = crm("cluster", "replace", node.name());
            rejoin = find(REJOIN, said.text());
            if (said.text().contains("crm cluster remove " + Chore.NEWCOMER)) {
                cancelJoin();
            }
            // These chores can keep the node's resources from moving, so they cannot wait for its return.
            if (said.text().contains("may still run")
                    && (chore.kind() == Chore.Kind.MAINTENANCE || chore.kind() == Chore.Kind.STANDBY)) {
                finish();
            }
            // A deleted resource never runs elsewhere, so only the other half of the advice is left.
            if (said.text().contains("may still run " + chore.target())
                    && chore.kind() == Chore.Kind.DELETE) {
                confirmDead(node);
            }
            if (rejoin.isEmpty() && needsForcedQuorum()) {
                crm("cluster", "force-quorum", "test");
            }
        }
        rejoin.ifPresent(line -> {
            var said = cluster.type(node, patience,
                    List.of("sh", "-c", line + " --settings $QUORATE_SETTINGS"));
            tell(node, line, said);
            // A fencing may have rebooted the node meanwhile, and its unit is then started already.
            hasRejoined = said.succeeded()
                    && cluster.type(node, patience, List.of("rm", "-f", UNIT_STOPPED)).succeeded();
        });
    }

    private void confirmDead(LabNode node) throws IOException {
        story.accept("the operator turns " + node.name() + " off");
        synchronized (cluster.lab()) {
            node.kill9();
        }
        crm("node", "confirm-dead", node.name());
        cluster.powerOn(node);
    }

    /** A fenced pair must go on by itself, unless the node that is left has a reason not to shoot. */
    private boolean needsForcedQuorum() {
        var status = cluster.call(desk(), patience, "/v1/status").text();
        return round.shape().isPair() && status.contains("force-quorum")
                && (!round.shape().canFence() || status.contains("has left or was restarted")
                        || isInhibited(status));
    }

    /** Whether the node holds its fire because of this round's chore (docs/design/pair.md). */
    private boolean isInhibited(String status) {
        return (chore.kind() == Chore.Kind.MAINTENANCE && status.contains("during maintenance"))
                || (chore.is(Chore.Kind.STANDBY, desk().name())
                        && status.contains("fences nobody in standby"));
    }

    /** The voters change one at a time, and the newcomer cannot be added while a voter is refused. */
    private void cancelJoin() throws IOException {
        if (!crm("cluster", "remove", Chore.NEWCOMER).succeeded()) {
            return;
        }
        cluster.remove(cluster.lab().client());
        isFinished = true;
    }

    /** The data node at which the operator sits: the one that the fewest faults hit. */
    private LabNode desk() {
        return cluster.lab().node(round.shape().dataNodes().reversed().stream()
                .min(java.util.Comparator.comparingLong(node -> round.blows().stream()
                        .filter(blow -> blow.node().equals(node))
                        .mapToLong(blow -> blow.kind() == Blow.Kind.RESTORED ? 9 : 1).sum()))
                .orElseThrow());
    }

    private Output crm(String... words) {
        var command = new ArrayList<>(List.of("crm"));
        command.addAll(List.of(words));
        if (!hasInterrupted && chore.ctrlC().isPositive()) {
            hasInterrupted = true;
            var brief = new ArrayList<>(List.of("timeout", "--signal=INT", chore.ctrlC().toMillis() + "e-3"));
            brief.addAll(command);
            tell(desk(), String.join(" ", command) + " ^C", cluster.type(desk(), patience, brief));
        }
        var said = cluster.type(desk(), patience, command);
        tell(desk(), String.join(" ", command), said);
        return said;
    }

    private void tell(LabNode node, String command, Output said) {
        story.accept(node.name() + "# " + command + (said.succeeded()
                ? ": done"
                : ": exit " + said.exit() + " " + said.text().lines().findFirst().orElse("")));
    }

    private static Optional<String> find(Pattern line, String text) {
        return line.matcher(text).results().map(java.util.regex.MatchResult::group).findFirst();
    }
}
