package org.quorate.faults;

import java.io.IOException;
import java.util.List;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;

/**
 * The lab's client, while it has the disk, the address and the machine id of a running node. Only its host
 * name differs, so that the traces tell the two apart.
 */
record MachineCopy(StormCluster cluster, LabNode original) {

    private static final String SUFFIX = "-copy";

    static boolean isCopy(String node) {
        return node.endsWith(SUFFIX);
    }

    void boot() throws IOException {
        var copy = cluster.lab().client();
        var name = original.name() + SUFFIX;
        cluster.lab().runInHolder("tar -C " + StormCluster.data(original) + "/../.. --exclude=quorate/data"
                + " -c quorate | tar -C /run/lab/" + copy.name() + " -xp\nset -- "
                + StormCluster.data(original) + " " + StormCluster.data(copy) + "\n"
                + BundledScript.of(MachineCopy.class, "snapshot.sh"));
        PowerSwitch.install(copy);
        Fault.sh(copy, "hostname " + name + " && ip -4 address flush dev eth0 && ip address add "
                + original.address() + "/24 dev eth0 && sh " + CanaryCluster.FOLDER + "/boot.sh " + name
                + " '"
                + ClusterUnderTest.HOME + "' 0");
    }

    /** Its log joins the original's. The nodes would send to its interface for up to a minute more. */
    void turnOff() throws IOException {
        var copy = cluster.lab().client();
        copy.kill9();
        copy.revive();
        cluster.lab().runInHolder("cd /run/lab; sed 's/^/copy: /' " + copy.name() + "/quorated.log >"
                + original.name() + "/copy.log");
        cluster.machines().forEach(node -> cluster.type(node, StormCluster.BOOT_LIMIT,
                List.of("ip", "neighbour", "flush", "to", original.address())));
    }
}
