package org.quorate.compare;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.crmsh.lab.Poller;

/** What the clusters run: Debian's agents in a group, with the primitive {@code server}. */
enum ComparedService {

    NGINX("nginx"), NGINX_WITH_GRACE("nginx with grace=5s"), DATABASE("database"), DATABASE_ON_A_PAIR(
            "database on a pair"), NGINX_ON_TWO_LINKS("nginx on two links"),

    /** Its device is a hypervisor, which can say that a machine is off. */
    DATABASE_ON_A_VIRTUAL_PAIR("database on a pair of virtual machines");

    static final String ADDRESS = "10.77.0.100";
    static final String LOG = "server.log";
    static final String MOUNT_POINT = "/run/data";

    private static final String BOTH = """
            primitive address ocf:heartbeat:IPaddr2 params ip=10.77.0.100 cidr_netmask=24 nic=eth0 \\
                op monitor interval=1s timeout=20s
            rsc_defaults resource-stickiness=100
            """;
    private static final String WEB = """
            primitive server ocf:heartbeat:nginx params configfile=/run/shared/nginx.conf \\
                op start timeout=40s op stop timeout=60s op monitor interval=1s timeout=30s
            group service address server""";
    private static final String SHOP = """
            primitive files ocf:heartbeat:Filesystem \\
                params device=/run/shared/database.img directory=/run/data fstype=ext4 options=loop \\
                op start timeout=60s op stop timeout=60s op monitor interval=20s timeout=40s
            primitive server ocf:heartbeat:mysql \\
                params binary=/usr/sbin/mariadbd config=/run/shared/my.cnf datadir=/run/data/data \\
                pid=/run/mysqld/server.pid socket=/run/mysqld/server.sock log=/run/disk/server.log \\
                op start timeout=120s op stop timeout=300s op monitor interval=2s timeout=30s
            group service files server address
            """;
    private static final String ON_A_PAIR = SHOP.stripTrailing() + " meta priority=1\n"
            + ComparedCluster.FENCE_DEVICE.replace(" n3", "") + "property priority-fencing-delay=15s\n";
    private static final String WRITE = "begin not atomic insert into shop.written values ();"
            + " select concat('written by ', @@hostname, ';') as node; end";

    private final String title;

    ComparedService(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    LabPlan nodes() {
        return isOnAPair() ? LabPlan.of("n1", "n2") : ComparedCluster.NODES;
    }

    private boolean isDatabase() {
        return this == DATABASE || isOnAPair();
    }

    private boolean isOnAPair() {
        return this == DATABASE_ON_A_PAIR || this == DATABASE_ON_A_VIRTUAL_PAIR;
    }

    /** The same for both products, except that Pacemaker must be told to start without a fence device. */
    String configuration(Stack.Product product) {
        var unfenced = product == Stack.Product.PACEMAKER ? "property stonith-enabled=false\n" : "";
        return BOTH + switch (this) {
            case NGINX, NGINX_ON_TWO_LINKS -> WEB + "\n" + unfenced;
            case NGINX_WITH_GRACE -> WEB + " meta grace=5s\n" + unfenced;
            case DATABASE -> SHOP + ComparedCluster.FENCE_DEVICE;
            case DATABASE_ON_A_PAIR -> ON_A_PAIR;
            case DATABASE_ON_A_VIRTUAL_PAIR -> ON_A_PAIR.replace("fence_lab", "fence_xenapi");
        };
    }

    /** Puts the service's files into the lab. The first caller makes the empty database, {@code image}. */
    void install(Lab lab, Path image) throws IOException {
        var shared = lab.client().seenFromHere(NamespaceLab.SHARED);
        var settings = isDatabase() ? "my.cnf" : "nginx.conf";
        Files.writeString(shared.resolve(settings), BundledScript.of(Stack.class, settings));
        // With the default of a second, the client's own ARP would lengthen every silence.
        NodeScript.run(lab.client(), "echo 50 >/proc/sys/net/ipv4/neigh/eth0/retrans_time_ms");
        if (isDatabase()) {
            synchronized (ComparedService.class) {
                if (!Files.exists(image)) {
                    NodeScript.runBundled(lab.client(), "make-database.sh", image.toString());
                }
            }
            Files.copy(image, shared.resolve("database.img"));
        }
    }

    Path pidFile() {
        return Path.of(isDatabase() ? "/run/mysqld/server.pid" : "/run/server.pid");
    }

    /** Whether the server with that pid wrote its last words, in what its log has gained since it ran. */
    boolean endedCleanly(String pid, String log) {
        if (!isDatabase()) {
            return log.contains(" " + pid + "#" + pid + ": exit\n");
        }
        var next = Pattern.compile("Shutdown complete|Starting MariaDB").matcher(log);
        return next.find() && next.group().equals("Shutdown complete");
    }

    /** Asks on a new connection every 10 ms. The database's client commits a row each time. */
    Poller poll(Lab lab) throws IOException {
        return isDatabase()
                ? lab.poll(Poller.command(ADDRESS, 3306, loginAndWrite(), "written by (\\w+);"))
                : lab.poll(ADDRESS, 80);
    }

    /** Packets of the MySQL protocol: a login without a password, a query and a farewell. */
    private static byte[] loginAndWrite() {
        var protocol41 = 0x200;
        var secureConnection = 0x8000;
        var multiResults = 0x20000;
        var latin1 = (byte) 8;
        var login = ByteBuffer.allocate(40).order(ByteOrder.LITTLE_ENDIAN)
                .putInt(protocol41 | secureConnection | multiResults).putInt(1 << 16).put(latin1).position(32)
                .put("client\0\0".getBytes(StandardCharsets.US_ASCII));
        var packets = new ByteArrayOutputStream();
        packet(packets, 1, login.array());
        packet(packets, 0, ("\3" + WRITE).getBytes(StandardCharsets.US_ASCII));
        packet(packets, 0, new byte[]{1});
        return packets.toByteArray();
    }

    private static void packet(ByteArrayOutputStream packets, int sequence, byte[] body) {
        packets.writeBytes(ByteBuffer.allocate(4).order(ByteOrder.LITTLE_ENDIAN)
                .putInt(body.length | (sequence << 24)).array());
        packets.writeBytes(body);
    }
}
