package org.quorate.faults;

import java.io.IOException;
import java.time.Duration;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/** Paused or killed processes. */
sealed interface ProcessFault extends Fault {

    /** The daemon is paused; its resources keep running. */
    record DaemonStopped() implements ProcessFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            test.cluster().daemon(victim).signal("STOP");
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            if (test.cluster().isUp(victim)) { // The guardian may have killed the daemon meanwhile.
                test.cluster().daemon(victim).signal("CONT");
            }
        }
    }

    /** The daemon is killed repeatedly, each time as soon as it has restarted. */
    record DaemonKilled(int times) implements ProcessFault {

        private static final Duration GONE = Duration.ofSeconds(5);

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            for (int time = 0; time < times; time++) {
                bringBack(test, victim);
                test.cluster().daemon(victim).signal("KILL");
                test.cluster().daemon(victim).waitFor(GONE);
            }
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) {
            // FaultRun restarts all dead daemons afterwards.
        }
    }

    /** The node loses power. */
    record PowerLost() implements ProcessFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            test.powerOff(victim);
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) {
            // FaultRun revives all dead nodes afterwards.
        }
    }

    /** All nodes lose power at the same time. */
    record PowerLostEverywhere() implements ProcessFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            for (var node : test.lab().nodes()) {
                test.powerOff(node);
            }
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) {
            // FaultRun revives all dead nodes afterwards.
        }
    }

    /** The guardian is killed. Once its replacement runs, the daemon is paused. */
    record GuardianKilled() implements ProcessFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            var before = guardian(victim);
            Fault.sh(victim, "kill -9 " + before);
            test.await("another guardian watches", AGAIN,
                    () -> !guardian(victim).equals(before) && isThere(victim, guardian(victim)));
            test.cluster().daemon(victim).signal("STOP");
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            new DaemonStopped().heal(test, victim);
        }
    }

    /** One signal kills the daemon and its guardian, and no supervisor starts either again. */
    record BothKilled() implements ProcessFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            var guardian = guardian(victim);
            Fault.sh(victim, "kill -9 $(cut -d' ' -f4 /proc/" + guardian + "/stat) " + guardian);
            test.cluster().daemon(victim).waitFor(AGAIN);
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) {
            // FaultRun restarts all dead daemons afterwards.
        }
    }

    /** Repeatedly kills the guardian, then agents and their services, then the daemon. */
    record EveryProcessKilled(int times) implements ProcessFault {

        private static final String MARKED = "for file in /proc/[0-9]*/environ; do"
                + " grep -qzs '^QUORATE_RESOURCE=' $file && kill -9 $(echo $file | cut -d/ -f3); done; :";

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            for (int time = 0; time < times; time++) {
                bringBack(test, victim);
                Fault.sh(victim, "kill -9 " + guardian(victim));
                Fault.sh(victim, MARKED);
                test.cluster().daemon(victim).signal("KILL");
                test.cluster().daemon(victim).waitFor(AGAIN);
                Fault.sh(victim, MARKED);
            }
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) {
            // FaultRun restarts all dead daemons afterwards.
        }
    }

    Duration AGAIN = Duration.ofSeconds(5);

    /** Acts as a supervisor. A guardian kills a daemon that starts too late to meet an inherited deadline. */
    private static void bringBack(ClusterUnderTest test, LabNode node) {
        test.await("the daemon is back", ClusterUnderTest.RECOVERY, () -> {
            if (!test.cluster().isUp(node)) {
                test.startDaemon(node);
            }
            return test.cluster().status(node).isPresent();
        });
    }

    /** The guardian's pid in its node's namespace. */
    private static String guardian(LabNode node) throws IOException {
        return Fault.sh(node, "cut -d' ' -f1 /run/quorate/guardian.stat").strip();
    }

    private static boolean isThere(LabNode node, String pid) throws IOException {
        return node.exec("sh", "-c", "kill -0 " + pid).succeeded();
    }
}
