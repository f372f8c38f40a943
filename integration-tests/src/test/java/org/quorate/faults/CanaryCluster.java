package org.quorate.faults;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.cluster.SecondNetwork;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.faults.StormMachine.Trait;
import org.quorate.witness.FileWatchdogs;

/**
 * The nodes of one round, in namespaces. Their services only leave traces. Those lie outside the nodes, so no
 * fault reaches them.
 */
final class CanaryCluster extends StormCluster {

    /** The programs and traces. All nodes and the lab's holder see it. */
    static final String FOLDER = NamespaceLab.SHARED + "/storm";
    private static final List<String> PROGRAMS = List.of("canary.pl", "addresses.pl", "wire.pl", "unit.pl",
            "monitor.pl", "evict.pl", "stalls.pl", "bad-disk.c", "boot.sh", "ledger.sh", "user-systemd.sh");
    /** More than the signs of five seconds, in bytes. */
    private static final int RECENT = 1 << 20;
    /** The same for one of many canaries. */
    private static final int RECENT_OF_ONE = 1 << 14;
    private static final String SIGNS = "signs";

    private final StormRound round;
    private final Path pages = Path.of("target/storm/pages-" + ProcessHandle.current().pid())
            .toAbsolutePath();
    private final ClusterUnderTest.Preparation plant;
    private final Optional<FileWatchdogs> watchdogs;

    /** @param plant runs on each node before it boots, to plant a bug */
    CanaryCluster(StormRound round, ClusterUnderTest.Preparation plant) throws IOException {
        super(ClusterUnderTest.setUp(round.shape().dataNodes(), round.shape().arbiters()), round.shape());
        this.round = round;
        this.plant = plant;
        watchdogs = round.shape().witness()
                .map(_ -> new FileWatchdogs(test(), node -> rebootAfterReset(node, Micros.now())));
    }

    /** Gives each node a data folder of its own size, taps the switch, and boots the nodes. */
    void switchOn() throws IOException {
        if (!lab().hasCgroups()) {
            throw new IOException("a storm needs root and a writable cgroup v2 mount");
        }
        lab().runInHolder("mkdir " + FOLDER + "; cd " + FOLDER + "; touch daemons verdicts "
                + String.join(" ", filesOfSigns()) + "; chmod 666 signs*");
        for (var program : PROGRAMS) {
            Files.writeString(file(program), BundledScript.of(CanaryCluster.class, program));
        }
        lab().runInHolder("cd " + FOLDER + "; perl wire.pl </dev/null >wire 2>wire.log &");
        lab().runInHolder("cd " + FOLDER + "; perl stalls.pl </dev/null >>stalls 2>stalls.log");
        if (hasBadDisk()) {
            long syncMs = round.machine().has(Trait.SLOW_DISK) ? StormMachine.SLOW_SYNC.toMillis() : 0;
            lab().runInHolder(
                    "cd " + FOLDER + "; gcc -O2 -Wall -Werror -shared -fPIC -o bad-disk.so bad-disk.c"
                            + " -DSYNC_MS=" + syncMs);
        }
        for (var node : lab().nodes()) {
            var settings = node.seenFromHere(settings(node));
            Files.writeString(settings,
                    withAllLinks(round.machine(), Files.readString(settings)) + "metrics = 127.0.0.1:7485\n");
            if (watchdogs.isPresent()) {
                test().cluster().addSetting(node, FileWatchdogs.SETTING);
            }
            // A newcomer's settings are made from these.
            var original = lab().client()
                    .seenFromHere(Path.of("/run/disk/cluster", node.name(), "quorated.conf"));
            Files.writeString(original, withAllLinks(round.machine(), Files.readString(original)));
            node.kill9();
            lab().runInHolder("cd " + data(node) + "; mount -t tmpfs -o size=48m,mode=700 data \"$PWD\";"
                    + " cp -a . \"$PWD\"");
            node.revive();
            add(node);
        }
    }

    /** Only the first boot has the crowd, which takes seconds. */
    @Override
    void bootIfDue(LabNode node) throws IOException {
        if (!node.isAlive() || hasBooted(node)) {
            return;
        }
        PowerSwitch.install(node);
        if (round.has(Blow.Kind.CLOCK_STEP, node.name())) {
            WallClock.install(node);
        }
        if (watchdogs.isPresent()) {
            FileWatchdogs.boot(node);
        }
        plant.prepare(node);
        int crowd = node.name().equals("n1") && !machines().contains(node) ? round.machine().crowd() : 0;
        var words = new ArrayList<>(List.of("sh", FOLDER + "/boot.sh", node.name(),
                ClusterUnderTest.HOME.toString(), Integer.toString(crowd)));
        words.addAll(traits(node));
        if (!node.exec(words, BOOT_LIMIT).succeeded()) {
            throw new IOException(Files.readString(node.seenFromHere(node.disk().resolve("boot.log"))));
        }
    }

    @Override
    boolean hasBooted(LabNode node) {
        return Files.exists(node.seenFromHere(Path.of("/run/booted")));
    }

    private List<String> traits(LabNode node) {
        boolean isFirst = node.name().equals("n1");
        var words = new ArrayList<>(round.machine().traits().stream()
                .filter(trait -> isFirst || trait != Trait.BUSY).map(Trait::name).toList());
        round.lie().ifPresent(lie -> words.add(lie.name()));
        if (isFirst && round.machine().has(Trait.EVICTING)) {
            words.add("PAGES=" + pages);
        }
        if (round.machine().has(Trait.TWO_LINKS)) {
            words.add("SECOND=" + SecondNetwork.address(node));
        }
        if (hasBadDisk() && lab().nodes().contains(node)) {
            words.add("BAD_DISK");
        }
        return words;
    }

    /** Puts the heartbeat address of the second link behind each of the first, if there are two. */
    static String withAllLinks(StormMachine machine, String addresses) {
        return machine.has(Trait.TWO_LINKS) ? SecondNetwork.addedTo(addresses) : addresses;
    }

    private boolean hasBadDisk() {
        return round.machine().has(Trait.SLOW_DISK)
                || round.blows().stream().anyMatch(blow -> blow.kind() == Blow.Kind.DISK_READ_ONLY);
    }

    Path file(String name) {
        return lab().seenFromHere(Path.of(FOLDER, name));
    }

    @Override
    String trace(String name) throws IOException {
        if (!name.equals(SIGNS)) {
            return Files.readString(file(name));
        }
        var signs = new StringBuilder();
        for (var each : filesOfSigns()) {
            signs.append(Sign.wholeLines(Files.readString(file(each))));
        }
        return signs.toString();
    }

    private List<String> filesOfSigns() {
        return Stream.concat(Stream.of(SIGNS), round.services().stream().map(this::fileOf)).distinct()
                .toList();
    }

    private String fileOf(StormService service) {
        return round.machine().has(Trait.OWN_FILES) ? SIGNS + "-" + service.name() : SIGNS;
    }

    @Override
    List<RoundRecord.Heartbeat> wire() throws IOException {
        var wire = RoundRecord.Heartbeat.read(trace("wire"));
        if (!trace("wire.log").isEmpty() || wire.isEmpty()) {
            throw new IOException("the tap of the switch has failed: " + trace("wire.log"));
        }
        return wire;
    }

    @Override
    List<String> unhealthy(List<String> wanted) throws IOException {
        long moment = Micros.now() - NoHarmJudge.GONE;
        var signs = new ArrayList<Sign>();
        for (var name : filesOfSigns()) {
            lastSigns(name).stream().filter(sign -> sign.at() >= moment).forEach(signs::add);
        }
        return HealingJudge.objections(wanted, signs);
    }

    private List<Sign> lastSigns(String name) throws IOException {
        try (var trace = new RandomAccessFile(file(name).toFile(), "r")) {
            long length = trace.length();
            var bytes = new byte[(int) Math.min(length, name.equals(SIGNS) ? RECENT : RECENT_OF_ONE)];
            trace.seek(length - bytes.length);
            trace.readFully(bytes);
            var text = new String(bytes, StandardCharsets.UTF_8);
            return Sign.read(text.substring(text.indexOf('\n') + 1));
        }
    }

    /** The round's resources, and the lines that are planted among them, as a file that the nodes see. */
    String configuration(String planted) throws IOException {
        var text = new StringBuilder("rsc_defaults resource-stickiness=1000\n" + planted);
        if (round.machine().has(StormMachine.Trait.NO_REAL_TIME)) {
            text.append("property failure-detection=2s\n");
        }
        if (round.shape().hasPowerSwitch()) {
            text.append("primitive power stonith:fence_lab params pcmk_host_list=")
                    .append(String.join(",", round.shape().dataNodes()))
                    .append(round.tells(Lie.WRONG_PLUG)
                            ? " pcmk_host_map=n1:" + PowerSwitch.EMPTY_OUTLET
                            : "")
                    .append('\n');
        }
        // Together the services wake about 2,000 times a second at most.
        int tickMs = Math.max(5, round.machine().resources() / 2);
        round.services().forEach(
                service -> text.append(service.definition(round.shape(), FOLDER, fileOf(service), tickMs)));
        Files.writeString(file("storm.crm"), text);
        return FOLDER + "/storm.crm";
    }

    @Override
    void keep(Path folder) throws IOException {
        super.keep(folder);
        for (var name : List.of("wire", "verdicts")) {
            Files.writeString(folder.resolve(name), trace(name));
        }
    }

    @Override
    public void close() throws IOException {
        watchdogs.ifPresent(FileWatchdogs::close);
        super.close();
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
