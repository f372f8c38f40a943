package org.quorate.executor.tracking;

import java.io.IOException;
import java.util.List;
import org.quorate.agent.AgentCall;
import org.quorate.executor.linux.NodeAddress;
import org.quorate.executor.linux.Rtnetlink;

/** A snapshot of this node's addresses. */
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
        var nic = call.parameters().getOrDefault("nic", "");
        return ResourceAddresses.address(call).filter(wanted -> all.stream()
                .anyMatch(one -> one.address().equals(wanted) && (nic.isEmpty() || nic.equals(one.nic()))))
                .isPresent();
    }
}
