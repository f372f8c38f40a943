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
            colocation {id}-with-disk inf: {id} {id}-disks:Promoted
            order {id}-after-disk Mandatory: {id}-disks:promote {id}:start
            """;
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
            new Wizard("mailto", "An e-mail whenever this resource starts or stops",
                    "Every node has a working mail command. Add the resource to the group to report on.",
                    List.of(ID, required("email", "the recipient"), optional("subject", "", "the subject")),
                    MAIL),
            mysqlOnDrbd(), webServer("nginx", "nginx", "/etc/nginx/nginx.conf"),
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

    private static Wizard mysqlOnDrbd() {
        return new Wizard("mysql-drbd", "MySQL or MariaDB on DRBD, with a virtual IP address",
                "The DRBD resource is synchronized on two nodes and holds a file system with the database."
                        + " The server listens on the address and does not start at boot." + FENCING,
                List.of(ID, IP, DRBD, NETMASK, NIC, optional("device", "/dev/drbd0", "the DRBD device"),
                        optional("directory", "/srv/mysql", "the mount point"), FSTYPE,
                        optional("datadir", "/srv/mysql/data", "the data directory, below the mount point"),
                        optional("binary", "/usr/sbin/mariadbd", "the server program")),
                DISK + FILES + ADDRESS + DATABASE);
    }
}
