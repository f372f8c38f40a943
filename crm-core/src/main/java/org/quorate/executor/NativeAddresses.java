package org.quorate.executor;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.AgentName;

/**
 * Does in this process what {@code ocf:quorate:IPaddr} does for an IPv4 address in a network of the node, and
 * its recurring monitor for any address. All else, and all that fails, goes to the agent, which says why.
 */
record NativeAddresses(Operations agents) implements Operations {

    private static final AgentName AGENT = AgentName.ocf("quorate", "IPaddr");
    private static final Set<String> KNOWN = Set.of("ip", "nic", "cidr_netmask");
    private static final int ETHERNET_BYTES = 6;
    /** Of networks that have a broadcast address. */
    private static final Pattern PREFIX = Pattern.compile("[1-9]|[12]\\d|30");

    @Override
    public AgentOutcome run(AgentCall call, AgentRun run) {
        return call.agent().equals(AGENT) && isDone(call, run)
                ? new AgentOutcome.Exited(ExitCode.OK, "", "")
                : agents.run(call, run);
    }

    private static boolean isDone(AgentCall call, AgentRun run) {
        var present = PresentAddresses.now();
        if (call.isRecurring()) {
            return !call.parameters().containsKey("announce_refresh") && present.has(call);
        }
        var ip = ResourceAddresses.address(call).filter(one -> one instanceof Inet4Address
                && one.getHostAddress().equals(call.parameters().get("ip"))
                && KNOWN.containsAll(call.parameters().keySet()));
        var there = present.of(call);
        try {
            return ip.isPresent() && (there.isEmpty()
                    ? call.action() == AgentAction.START && start(call, ip.get(), present, run)
                    : call.action() == AgentAction.STOP && Rtnetlink.remove(there) == there.size());
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean start(AgentCall call, InetAddress ip, PresentAddresses present, AgentRun run)
            throws IOException {
        var network = present.onInterface(call).filter(one -> !one.isAutomatic() && isInNetwork(ip, one))
                .max(Comparator.comparingInt(NodeAddress::prefix));
        if (network.isEmpty()) {
            return false;
        }
        var prefix = call.parameters().getOrDefault("cidr_netmask", Integer.toString(network.get().prefix()));
        var link = NetworkInterface.getByName(network.get().nic());
        var mac = link == null ? null : link.getHardwareAddress();
        if (link == null || mac == null || mac.length != ETHERNET_BYTES || !link.isUp()
                || !PREFIX.matcher(prefix).matches()) {
            return false;
        }
        var address = new NodeAddress(ip, Integer.parseInt(prefix), link.getName());
        // Whoever has cancelled the start finds the address there, or it never comes.
        synchronized (run) {
            if (run.isCancelled() || !Rtnetlink.add(address, link.getIndex())) {
                return false;
            }
        }
        Thread.ofPlatform().name("announce").daemon()
                .start(() -> GratuitousArp.announce(address, link.getIndex(), mac));
        return true;
    }

    private static boolean isInNetwork(InetAddress ip, NodeAddress other) {
        return other.address() instanceof Inet4Address && Integer.numberOfLeadingZeros(
                ByteBuffer.wrap(ip.getAddress()).getInt()
                        ^ ByteBuffer.wrap(other.address().getAddress()).getInt()) >= other.prefix();
    }
}
