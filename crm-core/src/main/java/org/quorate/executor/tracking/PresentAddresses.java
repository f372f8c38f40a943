package org.quorate.executor.tracking;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agent.AgentCall;
import org.quorate.executor.linux.NodeAddress;
import org.quorate.executor.linux.Rtnetlink;

/** A snapshot of this node's addresses. It lets address monitors run without a process. */
public record PresentAddresses(List<NodeAddress> all) {

    /** Empty if the kernel cannot be queried. The agents then check for themselves. */
    public static PresentAddresses now() {
        try {
            return new PresentAddresses(Rtnetlink.addresses().stream().map(Rtnetlink.Told::address).toList());
        } catch (IOException e) {
            return new PresentAddresses(List.of());
        }
    }

    /** Whether the resource's address is present on its interface. */
    public boolean has(AgentCall call) {
        return !of(call).isEmpty();
    }

    /** The kernel's entries for the resource's address. */
    public Set<NodeAddress> of(AgentCall call) {
        var wanted = ResourceAddresses.address(call);
        return onInterface(call).filter(one -> wanted.equals(Optional.of(one.address())))
                .collect(Collectors.toSet());
    }

    /** The addresses on the resource's interface, or all if it names none. */
    public Stream<NodeAddress> onInterface(AgentCall call) {
        var nic = call.parameters().getOrDefault("nic", "");
        return all.stream().filter(one -> nic.isEmpty() || nic.equals(one.nic()));
    }
}
