package org.quorate.executor;

import java.io.IOException;
import java.util.List;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.AgentName;

/** The addresses that this node has at one moment, for monitors that need no process to see theirs. */
record PresentAddresses(List<NodeAddress> all) {

    private static final AgentName OURS = AgentName.ocf("quorate", "IPaddr");

    /** None where the kernel does not say: then the agents look. */
    static PresentAddresses now() {
        try {
            return new PresentAddresses(Rtnetlink.addresses().stream().map(Rtnetlink.Told::address).toList());
        } catch (IOException e) {
            return new PresentAddresses(List.of());
        }
    }

    /** Answers the recurring monitors of our own agent while all is well. */
    static Operations before(Operations agents) {
        return (call, run) -> call.isRecurring() && call.agent().equals(OURS)
                && !call.parameters().containsKey("announce_refresh") && now().has(call)
                        ? new AgentOutcome.Exited(ExitCode.OK, "", "")
                        : agents.run(call, run);
    }

    /** Whether the address of that resource is there, on its interface. */
    boolean has(AgentCall call) {
        var nic = call.parameters().getOrDefault("nic", "");
        return ResourceAddresses.address(call).filter(wanted -> all.stream()
                .anyMatch(one -> one.address().equals(wanted) && (nic.isEmpty() || nic.equals(one.nic()))))
                .isPresent();
    }
}
