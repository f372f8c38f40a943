package org.quorate.daemon;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.state.Voters;

/**
 * Checks the nodes of a set-up. What cannot work is a problem, and what may surprise is a note. Host names
 * are not resolved, because that may work only on the nodes.
 */
final class SetUpCheck {

    private static final Pattern NUMBERS = Pattern.compile("[0-9.]+");
    private static final Pattern HOST_NAME = Pattern
            .compile("(?=.{1,253}$)[A-Za-z0-9_]([A-Za-z0-9_-]*)(\\.[A-Za-z0-9_][A-Za-z0-9_-]*)*\\.?");
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(.*)");
    private static final int MOST_PORT = 65_534;

    private SetUpCheck() {}

    /** A parsed address, or the reason why it is invalid. */
    record Read(Optional<HostPort> place, String problem) {

        private static Read wrong(String text, String what) {
            return new Read(Optional.empty(), "'" + text + "' " + what);
        }
    }

    /**
     * Parses an address such as {@code 10.0.0.1}, {@code db1:7500}, {@code fd00::1} or
     * {@code [fd00::1]:7500}.
     */
    static Read read(String text, int usualPort) {
        var host = text;
        var port = usualPort;
        boolean isBareVersion6 = text.indexOf(':') != text.lastIndexOf(':') && !text.startsWith("[");
        var withPort = WITH_PORT.matcher(text);
        if (!isBareVersion6 && !text.endsWith("]") && withPort.matches()) {
            host = withPort.group(1);
            var number = withPort.group(2);
            if (!number.matches("\\d{1,5}") || Integer.parseInt(number) < 1
                    || Integer.parseInt(number) > MOST_PORT) {
                return Read.wrong(text, "has no port from 1 to " + MOST_PORT + " after its colon");
            }
            port = Integer.parseInt(number);
        }
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
            isBareVersion6 = true;
        }
        var literal = literal(host);
        if (literal.isEmpty() && (isBareVersion6 || NUMBERS.matcher(host).matches()
                || !HOST_NAME.matcher(host).matches())) {
            return Read.wrong(text,
                    "is neither an address nor a host name; expected HOST, HOST:PORT or [IPv6]:PORT");
        }
        return literal.map(SetUpCheck::unusable).filter(why -> !why.isEmpty())
                .map(why -> Read.wrong(text, why))
                .orElse(new Read(Optional.of(new HostPort(host, port)), ""));
    }

    /**
     * Parses an IP address. IPv4 needs all four numbers: Java accepts shorter forms, but those are usually
     * typos.
     */
    private static Optional<InetAddress> literal(String host) {
        if (NUMBERS.matcher(host).matches() && host.split("\\.", -1).length != 4) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The reason why a node cannot use the address; empty if it can. */
    private static String unusable(InetAddress address) {
        if (address.isAnyLocalAddress()) {
            return "stands for every address of a machine; the other nodes need a specific one";
        }
        if (address.isMulticastAddress() || address.getHostAddress().equals("255.255.255.255")) {
            return "is a multicast address, not the address of one machine";
        }
        return address instanceof Inet6Address six && six.isLinkLocalAddress() && six.getScopeId() == 0
                ? "is link-local; name the interface, as in fe80::1%eth0, or use another address"
                : "";
    }

    /** A node's addresses: one for the log, and one per link for heartbeats. */
    record Place(HostPort log, List<HostPort> heartbeats) {}

    /** The problems that prevent these nodes from forming a cluster. */
    static List<String> problems(SortedMap<NodeName, Place> nodes) {
        var problems = new ArrayList<String>();
        var taken = new TreeMap<String, NodeName>();
        nodes.forEach((name, place) -> {
            if (name.value().equalsIgnoreCase(ClusterSetup.AUTHORITY)) {
                problems.add("no node can be named '" + name + "': the folder of that name has the key of the"
                        + " cluster's CA, which belongs on no node");
            }
            claim(taken, "tcp " + text(place.log()), place.log(), name, problems);
            place.heartbeats().forEach(link -> claim(taken, "udp " + text(link), link, name, problems));
        });
        var links = new TreeMap<Integer, NodeName>();
        nodes.forEach((name, place) -> links.putIfAbsent(place.heartbeats().size(), name));
        if (links.size() > 1) {
            problems.add("each node needs as many addresses as the others: " + links.lastEntry().getValue()
                    + " has "
                    + links.lastKey() + ", " + links.firstEntry().getValue() + " has " + links.firstKey());
        }
        var here = nodes.entrySet().stream().filter(node -> isLoopback(node.getValue().log())).findFirst();
        var elsewhere = nodes.entrySet().stream().filter(node -> !isLoopback(node.getValue().log()))
                .findFirst();
        if (here.isPresent() && elsewhere.isPresent()) {
            problems.add("node " + here.get().getKey() + " is at " + here.get().getValue().log().host()
                    + ", where only its own machine reaches it, and " + elsewhere.get().getKey()
                    + " is elsewhere");
        }
        return problems;
    }

    private static void claim(Map<String, NodeName> taken, String key, HostPort place, NodeName name,
            List<String> problems) {
        var other = taken.putIfAbsent(key, name);
        if (other != null) {
            problems.add(other.equals(name)
                    ? "node " + name + " has the address " + place + " twice"
                    : "nodes " + other + " and " + name + " have the same address " + place);
        }
    }

    /** The canonical form of an address. */
    private static String text(HostPort place) {
        return literal(place.host()).map(InetAddress::getHostAddress)
                .orElse(place.host().toLowerCase(Locale.ROOT)) + " " + place.port();
    }

    /** Whether the address is reachable only from its own machine. */
    static boolean isLoopback(HostPort place) {
        return place.host().equalsIgnoreCase("localhost")
                || literal(place.host()).map(InetAddress::isLoopbackAddress).orElse(false);
    }

    /** Says how many failures this number of voters tolerates. */
    static Optional<String> note(int voters, boolean hasArbiter) {
        if (voters == 1) {
            return Optional.of("only one node: there is no failover");
        }
        if (voters == 2) {
            return Optional.of(hasArbiter
                    ? "one node and an arbiter: the node stops its services when the arbiter is gone; add a "
                            + "node"
                    : "two machines: an address with exclusivity=at-least-one fails over as it is; data "
                            + "fails over only with a fence device or an --arbiter");
        }
        if (voters > Voters.MOST) {
            return Optional
                    .of(voters + " voters: more than " + Voters.MOST + " make each decision slower, and none"
                            + " can be added while the cluster runs");
        }
        return voters % 2 == 0
                ? Optional.of(voters + " voters: they tolerate no more failures than " + (voters - 1)
                        + "; one more, such as an --arbiter, would change that")
                : Optional.empty();
    }
}
