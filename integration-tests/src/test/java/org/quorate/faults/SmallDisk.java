package org.quorate.faults;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/** A separate file system for a node's data folder, which a test can fill or make read-only. */
final class SmallDisk {

    private static final Duration CLOSING = Duration.ofSeconds(5);

    private final ClusterUnderTest test;
    private final LabNode node;
    private final String data;

    SmallDisk(ClusterUnderTest test, LabNode node) {
        this.test = test;
        this.node = node;
        data = test.cluster().folder(node).resolve("data").toString();
    }

    /** Moves the data to the small disk and waits until the daemon is a member again. */
    void insert() throws IOException {
        StoppedDaemon.kill(test, node);
        Fault.sh(node,
                "mkdir -p /run/kept && mount -t tmpfs -o size=24m,mode=700 small /run/kept && cp -a " + data
                        + "/. /run/kept && mount --move /run/kept " + data);
        test.mend();
    }

    void fill() throws IOException {
        // dd is expected to fail once the disk is full.
        Fault.sh(node,
                "dd if=/dev/zero of=" + data + "/filler bs=4k 2>/dev/null; test -s " + data + "/filler");
    }

    void free() throws IOException {
        Fault.sh(node, "rm -f " + data + "/filler");
    }

    /** Makes the disk read-only. The daemon is killed first, because it keeps files open. */
    void protect() throws IOException {
        StoppedDaemon.kill(test, node);
        onceUnused("mount -o remount,ro " + data);
    }

    void unprotect() throws IOException {
        Fault.sh(node, "mount -o remount,rw " + data);
    }

    /** Moves the current data back. */
    void remove() throws IOException {
        StoppedDaemon.kill(test, node);
        Fault.sh(node, "rm -rf /run/kept && mkdir /run/kept && cp -a " + data + "/. /run/kept");
        onceUnused("umount " + data);
        Fault.sh(node, "find " + data + " -mindepth 1 -delete && cp -a /run/kept/. " + data
                + " && rm -rf /run/kept");
    }

    /** A child that the killed daemon was just starting still has its files open for a moment. */
    private void onceUnused(String command) {
        await(command).atMost(CLOSING).until(() -> node.exec("sh", "-c", command).succeeded());
    }
}
