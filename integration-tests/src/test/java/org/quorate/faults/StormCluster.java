package org.quorate.faults;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.crmsh.lab.Output;
import org.quorate.faults.StormMachine.Trait;

/**
 * The machines of one round. A node that gets power boots by itself, and a supervisor runs its daemon as
 * systemd would. The traces lie outside the nodes, so no fault reaches them.
 */
final class StormCluster implements AutoCloseable {

    /** The programs and traces. All nodes and the lab's holder see it. */
    static final String FOLDER = NamespaceLab.SHARED + "/storm";
    private static final List<String> PROGRAMS = List.of("canary.pl", "addresses.pl", "wire.pl", "unit.pl",
            "evict.pl", "bad-disk.c", "boot.sh");
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration BOOT_LIMIT = Duration.ofMinutes(3);
    /** More than the signs of five seconds, in bytes. */
    private static final int RECENT = 1 << 20;

    private final StormRound round;
    private final ClusterUnderTest test;
    private final NamespaceLab lab;
    private final PowerSwitch power;
    private final Path pages;
    private final ClusterUnderTest.Preparation plant;
    private final List<LabNode> machines = new CopyOnWriteArrayList<>();
    private final Thread firmware = Thread.ofPlatform().daemon().name("firmware")
            .unstarted(this::keepBooting);
    private volatile boolean hasEnded;

    /** @param plant runs on each node before it boots, to plant a bug */
    StormCluster(StormRound round, ClusterUnderTest.Preparation plant) throws IOException {
        this.round = round;
        this.plant = plant;
        test = ClusterUnderTest.setUp(round.shape().dataNodes(),
                round.shape() == StormShape.ARBITER ? List.of("arbiter") : List.of());
        lab = (NamespaceLab) test.lab();
        power = new PowerSwitch(lab);
        pages = Path.of("target/storm/pages-" + ProcessHandle.current().pid()).toAbsolutePath();
    }

    /** Gives each node a data folder of its own size, taps the switch, and boots the nodes. */
    void switchOn() throws IOException {
        if (!lab.hasCgroups()) {
            throw new IOException("a storm needs root and a writable cgroup v2 mount");
        }
        lab.runInHolder("mkdir " + FOLDER + "; cd " + FOLDER + "; touch signs daemons; chmod 666 signs");
        for (var program : PROGRAMS) {
            Files.writeString(file(program), BundledScript.of(StormCluster.class, program));
        }
        lab.runInHolder("cd " + FOLDER + "; perl wire.pl </dev/null >wire 2>wire.log &");
        if (hasBadDisk()) {
            long syncMs = round.machine().has(Trait.SLOW_DISK) ? StormMachine.SLOW_SYNC.toMillis() : 0;
            lab.runInHolder("cd " + FOLDER + "; gcc -O2 -Wall -Werror -shared -fPIC -o bad-disk.so bad-disk.c"
                    + " -DSYNC_MS=" + syncMs);
        }
        for (var node : lab.nodes()) {
            node.kill9();
            lab.runInHolder("cd " + data(node) + "; mount -t tmpfs -o size=48m,mode=700 data \"$PWD\";"
                    + " cp -a . \"$PWD\"");
            node.revive();
            add(node);
        }
        firmware.start();
    }

    /** Boots a machine whose settings are in place, now and after each power loss. */
    void add(LabNode node) throws IOException {
        boot(node);
        machines.add(node);
    }

    private void keepBooting() {
        while (!hasEnded) {
            for (var node : machines) {
                try {
                    boot(node);
                } catch (IOException e) {
                    ProgressPrinter.say(node.name() + " did not boot: " + e.getMessage());
                }
            }
            Lasting.atLeast(LOOK);
        }
    }

    /**
     * The lab's lock keeps the power on meanwhile. Only the first boot has the crowd, which takes seconds.
     */
    private void boot(LabNode node) throws IOException {
        synchronized (lab) {
            if (hasEnded || !node.isAlive() || hasBooted(node)) {
                return;
            }
            PowerSwitch.install(node);
            if (round.has(Blow.Kind.CLOCK_STEP, node.name())) {
                WallClock.install(node);
            }
            plant.prepare(node);
            int crowd = node.name().equals("n1") && !machines.contains(node) ? round.machine().crowd() : 0;
            var words = new ArrayList<>(List.of("sh", FOLDER + "/boot.sh", node.name(),
                    ClusterUnderTest.HOME.toString(), Integer.toString(crowd)));
            words.addAll(traits(node));
            if (!node.exec(words, BOOT_LIMIT).succeeded()) {
                throw new IOException(Files.readString(node.seenFromHere(node.disk().resolve("boot.log"))));
            }
        }
    }

    boolean hasBooted(LabNode node) {
        return Files.exists(node.seenFromHere(Path.of("/run/booted")));
    }

    private List<String> traits(LabNode node) {
        boolean isFirst = node.name().equals("n1");
        var words = new ArrayList<>(round.machine().traits().stream()
                .filter(trait -> isFirst || trait != Trait.BUSY).map(Trait::name).toList());
        if (isFirst && round.machine().has(Trait.EVICTING)) {
            words.add("PAGES=" + pages);
        }
        if (hasBadDisk() && lab.nodes().contains(node)) {
            words.add("BAD_DISK");
        }
        return words;
    }

    private boolean hasBadDisk() {
        return round.machine().has(Trait.SLOW_DISK)
                || round.blows().stream().anyMatch(blow -> blow.kind() == Blow.Kind.DISK_READ_ONLY);
    }

    ClusterUnderTest test() {
        return test;
    }

    NamespaceLab lab() {
        return lab;
    }

    /** The nodes, and the newcomer once it has its settings. */
    List<LabNode> machines() {
        return List.copyOf(machines);
    }

    /** A node's data folder, as the lab's holder sees it. */
    static String data(LabNode node) {
        return "/run/lab/" + node.name() + "/quorate/data";
    }

    void powerOn(LabNode node) throws IOException {
        synchronized (lab) {
            if (!node.isAlive()) {
                node.revive();
            }
        }
    }

    /** Types a command on a node. A node that is off, or a command that hangs, gives a failed result. */
    Output type(LabNode node, Duration limit, List<String> words) {
        var command = new ArrayList<>(List.of("env", "QUORATE_SETTINGS=" + settings(node),
                "PATH=" + ClusterUnderTest.HOME.resolve("bin") + ":/usr/sbin:/usr/bin:/sbin:/bin", "timeout",
                "--signal=KILL", Long.toString(limit.toSeconds())));
        command.addAll(words);
        try {
            return node.exec(command, limit.multipliedBy(2));
        } catch (IOException | IllegalStateException e) {
            return new Output(-1, String.valueOf(e.getMessage()));
        }
    }

    Path settings(LabNode node) {
        return test.cluster().folder(node).resolve("quorated.conf");
    }

    /** Calls the node's API with curl. Options such as {@code --data} follow the path. */
    Output call(LabNode node, Duration limit, String path, String... options) {
        var words = new ArrayList<>(List.of("curl", "--silent", "--fail-with-body", "--unix-socket",
                "/run/quorate/quorate.sock", "http://q" + path));
        words.addAll(List.of(options));
        return type(node, limit, words);
    }

    Path file(String name) {
        return lab.seenFromHere(Path.of(FOLDER, name));
    }

    List<Sign> signsSince(long moment) throws IOException {
        try (var trace = new RandomAccessFile(file("signs").toFile(), "r")) {
            long length = trace.length();
            var bytes = new byte[(int) Math.min(length, RECENT)];
            trace.seek(length - bytes.length);
            trace.readFully(bytes);
            var text = new String(bytes, StandardCharsets.UTF_8);
            return Sign.read(text.substring(text.indexOf('\n') + 1)).stream()
                    .filter(sign -> sign.at() >= moment)
                    .toList();
        }
    }

    List<RoundRecord.Shot> shots() {
        return power.shots().stream().map(shot -> new RoundRecord.Shot(shot.node(), shot.begunNanos() / 1000))
                .toList();
    }

    /** Copies the traces and each node's logs. */
    void keep(Path folder) throws IOException {
        Files.createDirectories(folder);
        lab.runInHolder("cd " + FOLDER + "; cp signs wire daemons '" + folder + "'");
        for (var node : machines) {
            lab.runInHolder("cd /run/lab/" + node.name() + "; cat boot.log quorated.log >'" + folder + "/"
                    + node.name() + ".log'");
            Files.writeString(folder.resolve(node.name() + "-end.txt"), type(node, Duration.ofSeconds(10),
                    List.of("sh", "-c", "cat /run/quorate/guardian.log; crm status")).text());
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (lab) {
            hasEnded = true;
            power.close();
            test.close();
        }
        if (Files.exists(pages)) {
            try (var copies = Files.newDirectoryStream(pages)) {
                for (var copy : copies) {
                    Files.delete(copy);
                }
            }
            Files.delete(pages);
        }
    }
}
