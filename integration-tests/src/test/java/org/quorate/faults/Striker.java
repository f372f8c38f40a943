package org.quorate.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.faults.RoundRecord.Period;
import org.quorate.faults.RoundRecord.Struck;

/** Injects one fault of a round, lets it last, and heals it. */
final class Striker {

    private static final String DAEMON = "$(cat /run/daemon.pid)";
    private static final String GUARDIAN = "$(cut -d' ' -f1 /run/quorate/guardian.stat)";
    private static final String DATA = "/run/disk/quorate/data";
    /** The daemon's limit becomes its first free number, as if something had leaked all the others. */
    private static final String TAKE_DESCRIPTORS = """
            pid=$(cat /run/daemon.pid) free=0
            while [ -L /proc/$pid/fd/$free ]; do free=$((free + 1)); done
            echo $pid $(prlimit --pid $pid --nofile --noheadings --output SOFT) >/run/descriptors
            prlimit --pid $pid --nofile=$free:""";
    private static final String RETURN_DESCRIPTORS = """
            [ -e /run/descriptors ] && read -r pid limit </run/descriptors && [ -e /proc/$pid ] || exit 0
            prlimit --pid $pid --nofile=$limit:""";

    @FunctionalInterface
    private interface Act {

        void run() throws IOException;
    }

    private final StormCluster cluster;
    private final Blow blow;
    private final LabNode node;

    Striker(StormCluster cluster, Blow blow) {
        this.cluster = cluster;
        this.blow = blow;
        node = cluster.lab().node(blow.node());
    }

    /** Takes the snapshot that {@link Blow.Kind#RESTORED} puts back. */
    void takeSnapshot() throws IOException {
        cluster.lab().runInHolder("set -- " + StormCluster.data(node) + " " + snapshot() + "\n"
                + BundledScript.of(Striker.class, "snapshot.sh"));
    }

    /** Returns when the fault is over. Flapping is several faults. */
    List<Struck> strike() throws IOException {
        return switch (blow.kind()) {
            case BLACKOUT -> hold(new NetworkFault.Blackout());
            case FIRST_NETWORK_LOST -> hold(new NetworkFault.FirstNetworkLost());
            case SILENCE -> hold(new NetworkFault.Silenced());
            case DEAF -> hold(new NetworkFault.Deaf());
            case MUTE -> hold(new NetworkFault.Mute());
            case LINK_CUT -> hold(new NetworkFault.OneLinkCut());
            case TCP_CUT -> hold(new NetworkFault.TcpCut());
            case LARGE_PACKETS_CUT -> hold(new NetworkFault.LargePacketsCut());
            case LOSS -> hold(new NetworkFault.Lossy(blow.amount()));
            case FLAPPING -> flap();
            case WITNESS_LOST ->
                hold(() -> cluster.witness().hideFrom(node), () -> cluster.witness().showTo(node));
            case WITNESS_DEAD -> hold(cluster.witness()::fail, cluster.witness()::recover);
            case PULLED_CABLE -> hold(ifOn(node::cutLink), ifOn(node::healLink));
            case CLOCK_STEP -> hold(ifBooted(() -> WallClock.set(node, blow.amount())),
                    ifBooted(() -> WallClock.set(node, 0)));
            case DAEMON_STALLED -> stall(DAEMON, "daemon");
            case GUARDIAN_STALLED -> stall(GUARDIAN, "guardian");
            case DAEMON_KILLED -> hold(signal("KILL", DAEMON), () -> {});
            case GUARDIAN_KILLED -> hold(signal("KILL", GUARDIAN), () -> {});
            case BOTH_KILLED -> hold(signal("KILL", GUARDIAN + " " + DAEMON), () -> {});
            case POWER_LOSS -> hold(() -> cluster.test().powerOff(node), () -> cluster.powerOn(node));
            case RESTORED -> hold(this::restore, () -> cluster.powerOn(node));
            case COPIED ->
                hold(new MachineCopy(cluster, node)::boot, new MachineCopy(cluster, node)::turnOff);
            case NO_PROCESSES -> limitProcesses();
            case NO_DESCRIPTORS -> hold(inside(TAKE_DESCRIPTORS), inside(RETURN_DESCRIPTORS));
            case RUN_FULL ->
                hold(inside("! dd if=/dev/zero bs=4k of=/run/filler"), inside("rm -f /run/filler"));
            // dd fails when the disk is full.
            case DISK_FULL ->
                hold(outside("! dd if=/dev/zero bs=4k of=" + StormCluster.data(node) + "/filler"),
                        outside("rm -f " + StormCluster.data(node) + "/filler"));
            case DISK_READ_ONLY -> hold(inside("mount --bind -o ro " + DATA + " " + DATA),
                    inside("[ -w " + DATA + " ] || umount --lazy " + DATA));
        };
    }

    private List<Struck> flap() throws IOException {
        var half = Duration.ofMillis(blow.amount());
        var cuts = new ArrayList<Struck>();
        var cut = new NetworkFault.Silenced();
        for (long end = Micros.now() + Micros.of(blow.length()); Micros.now() < end; Lasting.atLeast(half)) {
            cuts.add(
                    hold(() -> cut.strike(cluster.test(), node), half, () -> cut.heal(cluster.test(), node)));
        }
        return cuts;
    }

    private List<Struck> limitProcesses() throws IOException {
        try (var limit = new ProcessLimit()) {
            return hold(ifBooted(() -> limit.impose(node)), limit::lift);
        }
    }

    private List<Struck> stall(String pid, String name) throws IOException {
        var stalled = "/run/stalled-" + name;
        return hold(inside("echo " + pid + " >" + stalled + "; kill -STOP $(cat " + stalled + ") || :"),
                signal("CONT", "$(cat " + stalled + ")"));
    }

    private void restore() throws IOException {
        synchronized (cluster.lab()) {
            cluster.test().powerOff(node);
            cluster.lab().runInHolder("cd " + StormCluster.data(node) + "; find . -mindepth 1 -delete; cp -a "
                    + snapshot() + "/. .");
        }
    }

    private String snapshot() {
        return "/run/lab/snapshot-" + node.name();
    }

    private List<Struck> hold(Fault fault) throws IOException {
        return hold(() -> fault.strike(cluster.test(), node), () -> fault.heal(cluster.test(), node));
    }

    private List<Struck> hold(Act inject, Act heal) throws IOException {
        return List.of(hold(inject, blow.length(), heal));
    }

    private Struck hold(Act inject, Duration length, Act heal) throws IOException {
        long begun = Micros.now();
        inject.run();
        long injected = Micros.now();
        Lasting.atLeast(length);
        long healing = Micros.now();
        heal.run();
        return new Struck(blow, new Period(begun, Micros.now()), new Period(injected, healing));
    }

    /** The process may have ended by another fault. */
    private Act signal(String name, String pids) {
        return inside("kill -" + name + " " + pids + " || :");
    }

    private Act inside(String script) {
        return ifBooted(() -> Fault.sh(node, script));
    }

    private Act outside(String script) {
        return () -> cluster.lab().runInHolder(script);
    }

    private Act ifBooted(Act act) {
        return ifOn(() -> {
            if (cluster.hasBooted(node)) {
                act.run();
            }
        });
    }

    /** A fault does not reach a node that is off. The lab's lock keeps the power on meanwhile. */
    private Act ifOn(Act act) {
        return () -> {
            synchronized (cluster.lab()) {
                try {
                    if (node.isAlive()) {
                        act.run();
                    }
                } catch (IOException | IllegalStateException e) {
                    // A watchdog does not ask for the lock.
                    if (cluster.hasBooted(node)) {
                        throw e;
                    }
                }
            }
        };
    }
}
