package org.quorate.compare.machines;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.machines.DatabaseRig;

/** Lets one event happen to a healthy cluster, and measures what it costs. */
final class MachineEventRun {

    /** A reset or a fencing can come late, so the cluster is watched for this long after a blackout. */
    private static final Duration AFTERMATH = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String CRASH_RECOVERY = "Starting crash recovery";
    /** The exit status of a daemon whose machine was reset. */
    private static final int KILLED = 137;

    private final SupervisedStack rig;
    private final long begun = System.nanoTime();
    private final List<String> turnedOff = new ArrayList<>();
    private final Map<String, Long> reached = new HashMap<>();
    private Optional<Duration> agentTime = Optional.empty();

    private MachineEventRun(SupervisedStack rig) {
        this.rig = rig;
    }

    /** Leaves the cluster healthy, except after the power loss. */
    static MachineOutcome of(MachineEvent event, SupervisedStack rig) throws IOException {
        rig.takeFoundOff();
        rig.power().forget();
        long recoveries = rig.countInServerLogs(CRASH_RECOVERY);
        long starts = rig.countInServerLogs(SupervisedStack.STARTED);
        var run = new MachineEventRun(rig);
        switch (event) {
            case BLACKOUT -> run.blackout();
            case MAINTENANCE -> run.maintenance();
            case SHUTDOWN -> run.shutDown();
            case POWER_LOSS -> run.losePower();
        }
        return new MachineOutcome(ClusterUnderTest.silence(rig.database().writer(), run.begun),
                rig.database().lostRows().size(), run.ended(),
                rig.countInServerLogs(CRASH_RECOVERY) - recoveries,
                rig.countInServerLogs(SupervisedStack.STARTED) - starts,
                run.steps(), run.agentTime);
    }

    private void blackout() throws IOException {
        passNoPacket(Duration.ofSeconds(3));
        rig.mend();
    }

    private void maintenance() throws IOException {
        rig.stack().setProperty("maintenance-mode", "true");
        rig.mend();
        passNoPacket(Duration.ofSeconds(10));
        rig.await("the cluster has settled in maintenance", Duration.ofSeconds(1),
                () -> rig.startWhatIsDown() && rig.stack().isSettled());
        rig.stack().setProperty("maintenance-mode", "false");
        rig.mend();
    }

    private void passNoPacket(Duration length) throws IOException {
        var lab = (NamespaceLab) rig.lab();
        lab.beginBlackout();
        pause(length);
        lab.endBlackout();
        pause(AFTERMATH);
    }

    /** Each node turns off as soon as its daemons have exited. The silence includes the next boot. */
    private void shutDown() throws IOException {
        for (var node : rig.lab().nodes()) {
            rig.daemon(node).signal("TERM");
        }
        rig.await("all nodes are off", POLL, () -> {
            for (var node : rig.lab().nodes()) {
                var exit = rig.daemon(node).waitFor(Duration.ZERO);
                if (node.isAlive() && exit.isPresent()) {
                    if (exit.getAsInt() != KILLED) {
                        turnedOff.add(node.name());
                    }
                    node.kill9();
                }
            }
            return rig.lab().nodes().stream().noneMatch(LabNode::isAlive);
        });
        rig.mend();
    }

    private void losePower() throws IOException {
        var lost = rig.database().serving();
        var other = rig.database().machines().stream().filter(each -> !each.equals(lost)).findFirst()
                .orElseThrow();
        int known = other.kernelLog().size();
        turnedOff.add(lost.name());
        lost.kill9();
        rig.await("the other machine serves", POLL, () -> {
            if (!reached.containsKey("declared lost") && rig.stack().hasLost(lost)) {
                reached.put("declared lost", System.nanoTime());
            }
            noteIfLogged("promoted", other, known, DatabaseRig.PROMOTION);
            noteIfLogged("mounted", other, known, "(drbd0): mounted filesystem");
            return rig.database().writer().firstFromAnother(lost, begun).isPresent();
        });
        rig.power().shots().stream().findFirst().ifPresent(shot -> reached.put("fenced", shot.nanos()));
        long served = rig.database().writer().firstFromAnother(lost, begun).orElseThrow().nanos();
        reached.put("first row", served);
        agentTime = rig.stack().agentTime(begun, served);
    }

    private void noteIfLogged(String step, MachineNode machine, int known, String words) {
        if (machine.kernelLog().stream().skip(known).anyMatch(line -> line.contains(words))) {
            reached.putIfAbsent(step, System.nanoTime());
        }
    }

    private List<MachineOutcome.Step> steps() {
        var steps = new ArrayList<MachineOutcome.Step>();
        long before = begun;
        for (var step : reached.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
            steps.add(new MachineOutcome.Step(step.getKey(), Duration.ofNanos(step.getValue() - before)));
            before = step.getValue();
        }
        return steps;
    }

    private List<String> ended() {
        var off = new ArrayList<>(rig.takeFoundOff());
        turnedOff.forEach(off::remove);
        var fenced = rig.power().shots().stream().map(PowerSwitch.Shot::node).toList();
        return off.stream().map(node -> node + (fenced.contains(node) ? " fenced" : " reset")).toList();
    }

    private static void pause(Duration length) throws InterruptedIOException {
        try {
            Thread.sleep(length);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted during an event");
        }
    }
}
