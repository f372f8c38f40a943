package org.quorate.faults;

import java.io.IOException;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/** A fault of a node's network link. */
sealed interface NetworkFault extends Fault {

    /** The node is disconnected in both directions. */
    record Isolated() implements NetworkFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            victim.cutLink();
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            victim.healLink();
        }
    }

    /** The node can send packets but receives none. */
    record Deaf() implements NetworkFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            for (var other : Fault.others(test, victim)) {
                other.cutTowards(victim);
            }
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            for (var other : Fault.others(test, victim)) {
                other.healTowards(victim);
            }
        }
    }

    /** The node receives packets but cannot send any. */
    record Mute() implements NetworkFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            for (var other : Fault.others(test, victim)) {
                victim.cutTowards(other);
            }
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            for (var other : test.lab().nodes()) {
                if (!other.equals(victim)) {
                    victim.healTowards(other);
                }
            }
        }
    }

    /** The link between the node and one other node is cut. Both still reach the third. */
    record OneLinkCut() implements NetworkFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            var other = Fault.others(test, victim).getFirst();
            victim.cutTowards(other);
            other.cutTowards(victim);
        }

        /** Heals every link of the node, because other nodes may be alive now than at the cut. */
        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            new Mute().heal(test, victim);
            new Deaf().heal(test, victim);
        }
    }

    /** This percentage of incoming packets is lost. */
    record Lossy(int percent) implements NetworkFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            Fault.sh(victim, "nft add table inet faults"
                    + " && nft add chain inet faults input '{ type filter hook input priority 0; }'"
                    + " && nft add rule inet faults input iifname eth0 numgen random mod 100 '<' " + percent
                    + " drop");
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            Fault.sh(victim, "nft delete table inet faults");
        }
    }

    /** Packets are delayed in each direction, and a percentage is lost. */
    record Delayed(int millis, int percent) implements NetworkFault {

        @Override
        public void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            new DelayLine(victim).insert(millis, percent);
        }

        @Override
        public void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            new DelayLine(victim).remove();
        }
    }
}
