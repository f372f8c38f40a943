package org.quorate.executor.operations;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.folders.Closings;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.linux.NodeAddress;
import org.quorate.executor.linux.Rtnetlink;
import org.quorate.executor.tracking.GratuitousArp;
import org.quorate.executor.tracking.PresentAddresses;
import org.quorate.executor.tracking.ResourceAddresses;
import org.quorate.model.AgentName;

/**
 * Implements the common cases of {@code ocf:quorate:IPaddr} inside the daemon: an IPv4 address in one of the
 * node's networks, and the recurring monitor of any address. All other cases and all failures go to the
 * agent, which reports the reason.
 */
record NativeAddresses(Operations agents, Closings closings) implements Operations {

    private static final AgentName AGENT = AgentName.ocf("quorate", "IPaddr");
    private static final Set<String> KNOWN = Set.of("ip", "nic", "cidr_netmask");
    /** The prefix lengths of networks that have a broadcast address. */
    private static final Pattern PREFIX = Pattern.compile("[1-9]|[12]\\d|30");

    @Override
    public AgentOutcome run(AgentCall call, AgentRun run) {
        return call.agent().equals(AGENT) && isDone(call, run)
                ? new AgentOutcome.Exited(ExitCode.OK, "", "")
                : agents.run(call, run);
    }

    private boolean isDone(AgentCall call, AgentRun run) {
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
                    : call.action() == AgentAction.STOP && Rtnetlink.remove(there).size() == there.size());
        } catch (IOException e) {
            return false;
        }
    }

    private boolean start(AgentCall call, InetAddress ip, PresentAddresses present, AgentRun run)
            throws IOException {
        var network = present.onInterface(call).filter(one -> !one.isAutomatic() && isInNetwork(ip, one))
                .max(Comparator.comparingInt(NodeAddress::prefix));
        if (network.isEmpty()) {
            return false;
        }
        var prefix = call.parameters().getOrDefault("cidr_netmask", Integer.toString(network.get().prefix()));
        var arp = GratuitousArp.on(network.get().nic());
        if (arp.isEmpty() || !arp.get().link().isUp() || !PREFIX.matcher(prefix).matches()) {
            return false;
        }
        var link = arp.get().link();
        var address = new NodeAddress(ip, Integer.parseInt(prefix), link.getName());
        // The lock ensures that after a cancel the address is either already there or never added.
        synchronized (run) {
            if (run.isCancelled()
                    || !closings.unlessClosed(call.resource(),
                            () -> Rtnetlink.add(address, link.getIndex()))) {
                return false;
            }
        }
        arp.get().begin(address);
        return true;
    }

    private static boolean isInNetwork(InetAddress ip, NodeAddress other) {
        return other.address() instanceof Inet4Address && Integer.numberOfLeadingZeros(
                ByteBuffer.wrap(ip.getAddress()).getInt()
                        ^ ByteBuffer.wrap(other.address().getAddress()).getInt()) >= other.prefix();
    }
}
