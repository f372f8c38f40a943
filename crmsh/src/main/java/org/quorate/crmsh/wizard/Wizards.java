package org.quorate.crmsh.wizard;

import static org.quorate.crmsh.wizard.Wizard.Input.optional;
import static org.quorate.crmsh.wizard.Wizard.Input.required;

import java.util.List;
import org.quorate.crmsh.wizard.Wizard.Input;

/** The wizards that {@code crm script} offers. */
public final class Wizards {

    private static final Input ID = required("id", "the name of the service");
    private static final Input IP = required("ip", "the address that clients connect to");
    private static final Input NETMASK = optional("cidr_netmask", "", "the prefix length, such as 24");
    private static final Input NIC = optional("nic", "", "the network interface");
    private static final Input DRBD = required("drbd_resource", "the name of the resource in drbd.conf");
    private static final Input FSTYPE = optional("fstype", "ext4", "the type of the file system");

    private static final String FENCING = " The cluster needs a fence device or a watchdog.";
    private static final String ADDRESS = """
            primitive {id}-ip ocf:quorate:IPaddr params ip={ip} cidr_netmask={cidr_netmask} nic={nic} \
            op monitor interval=5s timeout=20s
            """;
    private static final String FILES = """
            primitive {id}-fs ocf:heartbeat:Filesystem params device={device} directory={directory} \
            fstype={fstype} op start timeout=60s op stop timeout=60s op monitor interval=20s timeout=40s
            """;
    private static final String DISK = """
            primitive {id}-disk ocf:linbit:drbd params drbd_resource={drbd_resource} \
            unfence_if_all_uptodate=true \
            op start timeout=240s op stop timeout=100s op promote timeout=90s op demote timeout=90s \
            op notify timeout=90s op monitor interval=10s role=Promoted timeout=40s \
            op monitor interval=20s role=Unpromoted timeout=20s
            clone {id}-disks {id}-disk meta promotable=true promoted-max=1 clone-max=2 notify=true
            """;
    private static final String DATABASE = """
            primitive {id}-server ocf:heartbeat:mysql params binary={binary} datadir={datadir} \
            op start timeout=120s op stop timeout=120s op monitor interval=10s timeout=30s
            group {id} {id}-fs {id}-ip {id}-server
            """;
    private static final String UNIT = """
            primitive {id}-server systemd:{unit} meta isolation=kill \
            op start timeout=100s op stop timeout=100s op monitor interval=10s timeout=100s
            group {id} {id}-ip {id}-server meta resource-stickiness=100
            """;

    private static final String NFS = """
            primitive {id}-clients systemd:nfsdcld op start timeout=100s op stop timeout=100s \
            op monitor interval=10s timeout=100s
            primitive {id}-server systemd:nfs-server op start timeout=100s op stop timeout=100s \
            op monitor interval=10s timeout=100s
            group {id} {id}-fs {id}-clients {id}-server {id}-ip meta resource-stickiness=100
            """;

    private static final String ON_DISK = """
            colocation {id}-with-disk inf: {id} {id}-disks:Promoted
            order {id}-after-disk Mandatory: {id}-disks:promote {id}:start
            """;

    private static final String WITH_PRIMARY = ADDRESS + """
            colocation {id}-ip-with-primary inf: {id}-ip {id}:Promoted
            order {id}-ip-after-primary Mandatory: {id}:promote {id}-ip:start
            """;

    private static final String REPLICAS = """
             op start timeout=300s op stop timeout=120s op promote timeout=180s op demote timeout=180s \
            op notify timeout=90s op monitor interval=2s role=Promoted timeout=60s \
            op monitor interval=3s role=Unpromoted timeout=60s
            clone {id} {id}-server meta promotable=true notify=true isolation=kill grace=5s \
            resource-stickiness=100 failure-timeout=60s
            """ + WITH_PRIMARY;

    private static final String GALERA = """
            primitive {id}-server ocf:heartbeat:galera params wsrep_cluster_address=gcomm://{nodes} \
            binary={binary} config={config} socket={socket} \
            op start timeout=120s op stop timeout=120s op promote timeout=300s op demote timeout=120s \
            op monitor interval=10s role=Promoted timeout=30s \
            op monitor interval=5s role=Unpromoted timeout=30s
            clone {id} {id}-server meta promotable=true promoted-max=7 ordered=true failure-timeout=60s
            colocation {id}-ip-with-server inf: {id}-ip {id}:Promoted
            """ + ADDRESS.replace("op monitor", "meta resource-stickiness=100 op monitor");

    private static final String MAIL = """
            primitive {id} ocf:heartbeat:MailTo params email={email} subject={subject} \
            op monitor interval=60s timeout=20s
            """;

    /** Sorted by name. */
    public static final List<Wizard> ALL = List.of(
            webServer("apache", "Apache", "/etc/apache2/apache2.conf"),
            new Wizard("drbd", "A DRBD device that is promoted on one of two nodes",
                    "The DRBD resource is configured and synchronized on two nodes." + FENCING,
                    List.of(ID, DRBD), DISK),
            new Wizard("filesystem", "A file system that is mounted on one node",
                    "Every node reaches the device, and /etc/fstab does not mount it." + FENCING,
                    List.of(ID, required("device", "the block device"),
                            required("directory", "the mount point"),
                            FSTYPE),
                    FILES.replace("{id}-fs", "{id}")),
            galera(),
            new Wizard("mailto", "An e-mail whenever this resource starts or stops",
                    "Every node has a working mail command. Add the resource to the group to report on.",
                    List.of(ID, required("email", "the recipient"), optional("subject", "", "the subject")),
                    MAIL),
            replicated("mariadb", "MariaDB"), mysqlOnDrbd(), nfsOnDrbd(),
            webServer("nginx", "nginx", "/etc/nginx/nginx.conf"), replicated("postgresql", "PostgreSQL"),
            new Wizard("redis", "Redis with replicas, and an address on the primary", prepared("redis"),
                    List.of(ID, IP, NETMASK, NIC,
                            optional("first", "", "the node whose data counts, if several have keys")),
                    "primitive {id}-server ocf:quorate:Redis params first={first}" + REPLICAS),
            new Wizard("systemd-web", "A server that systemd runs, such as nginx, with an address",
                    "The unit is installed on every node, does not start at boot, and keeps no data.",
                    List.of(ID, IP, optional("unit", "nginx", "the name of the unit"), NETMASK, NIC),
                    ADDRESS + UNIT),
            new Wizard("virtual-ip", "An IP address that moves between nodes",
                    "The address is unused, and in a network that every node is connected to.",
                    List.of(ID, IP, NETMASK, NIC), ADDRESS.replace("{id}-ip", "{id}")));

    private Wizards() {}

    private static Wizard webServer(String agent, String product, String configFile) {
        return new Wizard(agent, "An " + product + " web server with a virtual IP address",
                product + " is installed and configured on every node, and does not start at boot.",
                List.of(ID, IP, NETMASK, NIC,
                        optional("configfile", configFile, "the server's configuration")),
                ADDRESS + "primitive {id}-server ocf:heartbeat:" + agent + " params configfile={configfile}"
                        + " op start timeout=60s op stop timeout=60s op monitor interval=10s timeout=30s\n"
                        + "group {id} {id}-ip {id}-server\n");
    }

    private static String prepared(String example) {
        return "Every node is prepared as config-examples/" + example + "/README.md says.";
    }

    private static Wizard replicated(String name, String agent) {
        return new Wizard(name, agent + " with synchronous replicas, and an address on the primary",
                prepared(name),
                List.of(ID, IP, required("first", "the node whose data the others copy"),
                        required("password", "a new password for the replication"), NETMASK, NIC,
                        optional("datadir", "", "the data directory, if it is not Debian's"),
                        optional("config", "", "the server's configuration, if it is not Debian's")),
                "primitive {id}-server ocf:quorate:" + agent
                        + " params first={first} password={password} datadir={datadir} config={config}"
                        + REPLICAS);
    }

    private static Wizard galera() {
        return new Wizard("galera", "MariaDB with Galera, and an address on one of its nodes",
                prepared("galera"),
                List.of(ID, IP, required("nodes", "the names of the nodes, such as n1,n2,n3"), NETMASK, NIC,
                        optional("binary", "/usr/sbin/mariadbd", "the server program"),
                        optional("config", "/etc/mysql/my.cnf", "the server's configuration"),
                        optional("socket", "/run/mysqld/mysqld.sock", "the server's socket")),
                GALERA);
    }

    private static Wizard nfsOnDrbd() {
        return new Wizard("nfs-drbd", "An NFS server on DRBD, with an address",
                prepared("nfs-drbd") + FENCING,
                List.of(ID, IP, DRBD, NETMASK, NIC, optional("device", "/dev/drbd0", "the DRBD device"),
                        optional("directory", "/srv/nfs", "the mount point"), FSTYPE),
                DISK + FILES + ADDRESS + NFS + ON_DISK);
    }

    private static Wizard mysqlOnDrbd() {
        return new Wizard("mysql-drbd", "MySQL or MariaDB on DRBD, with a virtual IP address",
                "The DRBD resource is synchronized on two nodes and holds a file system with the database."
                        + " The server listens on the address and does not start at boot." + FENCING,
                List.of(ID, IP, DRBD, NETMASK, NIC, optional("device", "/dev/drbd0", "the DRBD device"),
                        optional("directory", "/srv/mysql", "the mount point"), FSTYPE,
                        optional("datadir", "/srv/mysql/data", "the data directory, below the mount point"),
                        optional("binary", "/usr/sbin/mariadbd", "the server program")),
                DISK + FILES + ADDRESS + DATABASE + ON_DISK);
    }
}
