package org.quorate.faults;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.SecondNetwork;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.NamespaceLab;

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

    /**
     * The switch drops some IP packets. Each such fault has its own table of nftables, so faults can overlap,
     * and they outlast a power loss.
     */
    sealed interface Dropping extends NetworkFault {

        /** What is dropped, as expressions of nftables. {@code port} is the victim's port at the switch. */
        List<String> matches(ClusterUnderTest test, LabNode victim, String port);

        @Override
        default void strike(ClusterUnderTest test, LabNode victim) throws IOException {
            var rules = matches(test, victim, "to-" + victim.name()).stream()
                    .map(match -> (match.startsWith("ip ") ? "" : "ether type != arp ") + match + " drop;")
                    .collect(Collectors.joining(" "));
            ((NamespaceLab) test.lab()).runInHolder("echo 'table bridge " + table(victim)
                    + " { chain lost { type filter hook forward priority 0; " + rules + " }; }' | nft -f -");
        }

        @Override
        default void heal(ClusterUnderTest test, LabNode victim) throws IOException {
            ((NamespaceLab) test.lab()).runInHolder("nft delete table bridge " + table(victim));
        }

        private String table(LabNode victim) {
            return getClass().getSimpleName() + "_" + victim.name();
        }

        private static List<String> bothWays(String port, String match) {
            return List.of("iifname " + port + " " + match, "oifname " + port + " " + match);
        }
    }

    /** No packet passes the switch, whoever the victim is. */
    record Blackout() implements Dropping {

        @Override
        public List<String> matches(ClusterUnderTest test, LabNode victim, String port) {
            return List.of("");
        }
    }

    /** No packet of the first link passes the switch, whoever the victim is. */
    record FirstNetworkLost() implements Dropping {

        @Override
        public List<String> matches(ClusterUnderTest test, LabNode victim, String port) {
            return List.of("ip daddr " + SecondNetwork.FIRST + "0/24");
        }
    }

    /** The node neither sends nor receives, although its link has a carrier. */
    record Silenced() implements Dropping {

        @Override
        public List<String> matches(ClusterUnderTest test, LabNode victim, String port) {
            return Dropping.bothWays(port, "");
        }
    }

    /** The node can send packets but receives none. */
    record Deaf() implements Dropping {

        @Override
        public List<String> matches(ClusterUnderTest test, LabNode victim, String port) {
            return List.of("oifname " + port);
        }
    }

    /** The node receives packets but cannot send any. */
    record Mute() implements Dropping {

        @Override
        public List<String> matches(ClusterUnderTest test, LabNode victim, String port) {
            return List.of("iifname " + port);
        }
    }

    /** The link between the node and the next one of the lab is cut. Both still reach the third. */
    record OneLinkCut() implements Dropping {

        @Override
        public List<String> matches(ClusterUnderTest test, LabNode victim, String port) {
            var nodes = test.lab().nodes();
            var other = "to-" + nodes.get((nodes.indexOf(victim) + 1) % nodes.size()).name();
            return List.of("iifname " + port + " oifname " + other, "iifname " + other + " oifname " + port);
        }
    }

    /** A firewall drops the node's TCP, so its heartbeats pass and its log does not. */
    record TcpCut() implements Dropping {

        @Override
        public List<String> matches(ClusterUnderTest test, LabNode victim, String port) {
            return Dropping.bothWays(port, "meta l4proto tcp");
        }
    }

    /** The node's packets of more than 576 bytes are lost, as on a path with a wrong MTU. */
    record LargePacketsCut() implements Dropping {

        @Override
        public List<String> matches(ClusterUnderTest test, LabNode victim, String port) {
            return Dropping.bothWays(port, "meta length > 576");
        }
    }

    /** This percentage of the node's packets is lost, in each direction. */
    record Lossy(int percent) implements Dropping {

        @Override
        public List<String> matches(ClusterUnderTest test, LabNode victim, String port) {
            return Dropping.bothWays(port, "numgen random mod 100 < " + percent);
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
