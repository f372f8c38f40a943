package org.quorate.crmsh.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.quorate.crmsh.lab.Installed;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.Poller;
import org.quorate.crmsh.lab.BundledScript;

/**
 * Runs {@code config-examples/mysql-drbd} on two virtual machines and an arbiter. It uses the example's own
 * files, with the lab's disk and folder names substituted.
 */
public final class MysqlDrbd implements Service {

    public static final String ADDRESS = "10.77.0.100";
    /** Far above the default, because these machines stand still whenever their host is busy. */
    public static final Duration DETECTION = Duration.ofSeconds(7);

    private static final String FOLDER = "config-examples/mysql-drbd";
    private static final List<String> FILES = List.of("mysql.res", "mysql-drbd.crm", "make-database");
    private static final String ACCOUNT = "client";
    private static final Duration STEP = Duration.ofMinutes(5);
    private static final int ANSWER_MS = 1000;

    private static final String CLIENTS = """
            flush privileges;
            create database shop;
            create table shop.written (row int primary key, at datetime(6));
            create user %1$s@'%%' identified by '%1$s';
            grant select, insert, update on shop.* to %1$s@'%%';
            """.formatted(ACCOUNT);

    private final Path home;

    /** @param home the distribution */
    public MysqlDrbd(Path home) {
        this.home = home.toAbsolutePath().normalize();
    }

    /** The machines n1 and n2, with a disk each, and an arbiter. Provides the packages for them. */
    public static LabPlan plan() throws IOException {
        return provided(LabPlan.of("n1", "n2", "arb").withMachines("n1", "n2"));
    }

    /** Like {@link #plan}, without the arbiter. */
    public static LabPlan pair() throws IOException {
        return provided(LabPlan.of("n1", "n2").withMachines("n1", "n2"));
    }

    private static LabPlan provided(LabPlan plan) throws IOException {
        var needs = new ArrayList<>(plan.needs());
        needs.addAll(List.of(new Installed("drbdadm", "drbd-utils"),
                new Installed("/usr/lib/ocf/resource.d/linbit/drbd", "drbd-utils"),
                new Installed("mariadbd", "mariadb-server"), new Installed("mariadb", "mariadb-client"),
                new Installed("mkfs.ext4", "e2fsprogs"),
                new Installed("/usr/lib/ocf/resource.d/heartbeat/Filesystem", "resource-agents")));
        Installed.provide("a database on DRBD", needs);
        return plan;
    }

    /** Sets up the cluster and starts its daemons without waiting for them. A pair gets no watchdogs. */
    public void start(LabCluster cluster) throws IOException {
        var nodes = cluster.lab().nodes();
        install(cluster.lab());
        if (nodes.size() > 2) {
            enableWatchdogs(cluster);
        }
        for (var node : nodes) {
            // This has the same effect as setting the option and restarting the daemon.
            var data = Files.createDirectories(node.seenFromHere(cluster.folder(node)).resolve("data"));
            Files.writeString(data.resolve("failure-detection"), DETECTION.toSeconds() + "s");
        }
        for (var node : nodes) {
            prepare(node);
        }
        // The other daemons start while the first machine is busy creating the database.
        var maker = nodes.getFirst();
        for (var node : nodes) {
            if (!node.equals(maker)) {
                cluster.startDaemon(node);
            }
        }
        makeDatabase(cluster.lab());
        cluster.startDaemon(maker);
    }

    /** Puts the example's files on each node's disk. */
    public void install(Lab lab) throws IOException {
        for (var node : lab.nodes()) {
            var disk = node.seenFromHere(node.disk());
            for (var file : FILES) {
                Files.copy(home.resolve(FOLDER).resolve(file), disk.resolve(file));
            }
            // These machines are virtual, and the lab never pauses them.
            var resources = node.seenFromHere(writeTo(node));
            Files.writeString(resources,
                    Files.readString(resources).replace("promotable=true",
                            "promotable=true isolation=watchdog"));
            Files.writeString(disk.resolve("clients.sql"), CLIENTS);
        }
    }

    /** Call this before the first daemon starts. */
    public static void enableWatchdogs(LabCluster cluster) throws IOException {
        for (var node : cluster.lab().nodes()) {
            if (node instanceof MachineNode) {
                Files.writeString(node.seenFromHere(cluster.folder(node)).resolve("quorated.conf"),
                        "watchdog = auto\n", StandardOpenOption.APPEND);
            }
        }
    }

    /** Call this after each boot, because a machine loses everything outside its disk. */
    public void prepare(LabNode node) throws IOException {
        if (node instanceof MachineNode) {
            run(node, """
                    set -e
                    sed -e 's|/dev/vg0/mysql|/dev/loop0|' -e "s|/opt/quorate|$1|" mysql.res \\
                        >/etc/drbd.d/mysql.res
                    mkdir -p /srv/mysql
                    # It would reserve more room than such a machine has addresses.
                    printf '[mariadbd]\\ninnodb_buffer_pool_size_max=256M\\n' \\
                        >/etc/mysql/mariadb.conf.d/99-lab.cnf
                    [ -e prepared ] || drbdadm create-md --force mysql
                    touch prepared
                    """, home.toString());
        }
    }

    /** Creates the database. Both machines must be prepared, and their disks unused. */
    public void makeDatabase(Lab lab) throws IOException {
        var machines = lab.nodes().stream().filter(MachineNode.class::isInstance).toList();
        for (var machine : machines) {
            run(machine, "drbdadm up mysql");
        }
        run(machines.getFirst(), "drbdadm wait-connect mysql && ./make-database clients.sql");
        for (var machine : machines) {
            run(machine, "drbdadm down mysql");
        }
    }

    @Override
    public String server() {
        return "database";
    }

    @Override
    public String place() {
        return "mysql://" + ADDRESS + "/shop";
    }

    @Override
    public Duration noiseLimit() {
        return Duration.ofSeconds(1);
    }

    /** Returns the file that {@link #install} wrote. */
    @Override
    public Path writeTo(LabNode node) {
        return node.disk().resolve("mysql-drbd.crm");
    }

    /**
     * Starts a client that inserts rows through the service address. The count of good answers equals the
     * last acknowledged row. Each answer names the node that served it.
     */
    @Override
    public Poller poll(Lab lab) throws IOException {
        var words = new ArrayList<>(
                List.of("perl", "-e", BundledScript.of(MysqlDrbd.class, "writer.pl"), "--",
                        Integer.toString(ANSWER_MS)));
        words.addAll(client());
        words.add("--unbuffered");
        return lab.poll(words);
    }

    /** The rows from 1 to {@code last} that are missing from the database. */
    public static SortedSet<Integer> missingUpTo(Lab lab, int last) throws IOException {
        var words = new ArrayList<>(client());
        words.add("--execute=select row from written where row <= " + last);
        var output = lab.client().exec(words, STEP);
        if (!output.succeeded()) {
            throw new IOException("the rows cannot be read: " + output.text().strip());
        }
        var missing = new TreeSet<Integer>();
        IntStream.rangeClosed(1, last).forEach(missing::add);
        output.text().lines().map(Integer::valueOf).forEach(missing::remove);
        return missing;
    }

    /** Whether the serving machine reports DRBD as connected, with both disks up to date. */
    public static boolean isInSync(MachineNode serves) throws IOException {
        return serves.exec("cat", "/proc/drbd").text()
                .contains("cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate ");
    }

    /** The command line of a client. No word of it needs quotes. */
    public static List<String> client() {
        return List.of("mariadb", "--no-defaults", "--host=" + ADDRESS, "--user=" + ACCOUNT,
                "--password=" + ACCOUNT, "--connect-timeout=1", "--batch", "--skip-column-names",
                "--database=shop");
    }

    private static String run(LabNode node, String script, String... arguments) throws IOException {
        var words = new ArrayList<>(
                List.of("sh", "-c", "cd " + node.disk() + " && exec 2>&1\n" + script, "sh"));
        words.addAll(List.of(arguments));
        var output = node.exec(words, STEP);
        if (!output.succeeded()) {
            throw new IOException(node.name() + ": " + output.text().strip());
        }
        return output.text();
    }
}
