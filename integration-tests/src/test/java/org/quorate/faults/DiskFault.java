package org.quorate.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/** A fault of the data folder. */
sealed interface DiskFault extends Fault {

    /** The data disk is full. */
    record DiskFull() implements DiskFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            var disk = new SmallDisk(test, victim);
            disk.insert();
            disk.fill();
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            var disk = new SmallDisk(test, victim);
            disk.free();
            disk.remove();
        }
    }

    /** The data disk is read-only when the daemon starts. */
    record DiskReadOnly() implements DiskFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            var disk = new SmallDisk(test, victim);
            disk.insert();
            disk.protect();
            test.startDaemon(victim);
            test.await("the daemon refuses to run", REFUSED, () -> !test.cluster().isUp(victim));
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            var disk = new SmallDisk(test, victim);
            disk.unprotect();
            disk.remove();
        }
    }

    /** The daemon finds damaged files when it starts. */
    record Damaged(Damage damage) implements DiskFault {

        private static final int KILLS = 3;

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            var data = victim.seenFromHere(test.cluster().folder(victim)).resolve("data");
            if (damage.needsSnapshot()) {
                test.crm(victim, "cluster", "stop");
                test.cluster().daemon(victim).waitFor(REFUSED);
                StoppedDaemon.kill(test, victim);
            } else {
                killWhileItNeedsItsLog(test, victim, data);
            }
            damage.todo(data);
            if (damage.isHarmless()) {
                test.startDaemon(victim);
            } else {
                StoppedDaemon.mustRefuse(test, victim);
            }
        }

        /** The writer supplies the entries. A snapshot may still be completed just before the kill. */
        private static void killWhileItNeedsItsLog(ClusterUnderTest test, LabNode victim, Path data)
                throws IOException {
            for (int attempt = 0; attempt < KILLS; attempt++) {
                test.await("the node has applied entries that only its log holds", ClusterUnderTest.RECOVERY,
                        () -> Damage.isLogNeeded(data));
                StoppedDaemon.kill(test, victim);
                if (Damage.isLogNeeded(data)) {
                    return;
                }
                test.mend();
            }
            throw new AssertionError("a snapshot came just before each of " + KILLS + " kills");
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            if (!damage.isHarmless()) {
                test.replace(victim);
            }
        }
    }

    /** The data folder is emptied. */
    record Wiped() implements DiskFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            StoppedDaemon.kill(test, victim);
            Fault.sh(victim,
                    "find " + test.cluster().folder(victim).resolve("data") + " -mindepth 1 -delete");
            StoppedDaemon.mustRefuse(test, victim);
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            test.replace(victim);
        }
    }

    Duration REFUSED = Duration.ofSeconds(20);
}
