package org.quorate.compare.machines;

import java.io.IOException;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabProcess;

/** The cluster software on the machines n1 and n2, and on the node arb, which only votes. */
sealed interface MachineStack permits QuorateOnMachines, PacemakerOnMachines {

    /** Starts a node's daemons without waiting. SIGTERM to the returned process shuts them down in order. */
    LabProcess start(LabNode node) throws IOException;

    /** Loads the example, with what the protection needs. */
    void load(String example) throws IOException;

    void setProperty(String name, String value) throws IOException;

    /** Whether both machines are members, and the DC has nothing to do. */
    boolean isSettled() throws IOException;

    /** Whether arb sees that the machine is no member. It costs the machines no time. */
    boolean hasLost(LabNode machine) throws IOException;
}
