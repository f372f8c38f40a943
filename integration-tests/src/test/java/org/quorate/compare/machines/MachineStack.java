package org.quorate.compare.machines;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabProcess;

/** The cluster software on the machines n1 and n2, and on any node arb, which only votes. */
sealed interface MachineStack permits QuorateOnMachines, PacemakerOnMachines {

    /** Starts a node's daemons without waiting. SIGTERM to the returned process shuts them down in order. */
    LabProcess start(LabNode node) throws IOException;

    /** Loads the example, with what the protection needs. */
    void load(String example) throws IOException;

    void setProperty(String name, String value) throws IOException;

    /** Whether both machines are members, and the DC has nothing to do. */
    boolean isSettled() throws IOException;

    /** How long agents were at work in that time, once the takeover has ended. Empty if not recorded. */
    default Optional<Duration> agentTime(long from, long until) throws IOException {
        return Optional.empty();
    }

    /** Whether arb sees that the machine is no member. It costs the machines no time. Never in a pair. */
    boolean hasLost(LabNode machine) throws IOException;
}
